package org.tallystick.cli.internal.command;

import org.tallystick.cli.internal.console.Exit;

/** An extension that some commands use. Commands run in the node's process, and an application that embeds a node may lack it. */
public enum OptionalExtension {
    ANCHOR("tallystick-anchor", "org.tallystick.anchor.contract.Anchors"),
    BALLOT("tallystick-ballot", "org.tallystick.ballot.contract.Poll");

    private final String artifact;
    private final String contractClass;

    OptionalExtension(String artifact, String contractClass) {
        this.artifact = artifact;
        this.contractClass = contractClass;
    }

    public boolean isInstalled() {
        try {
            Class.forName(contractClass, false, OptionalExtension.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Fails the command unless the extension is installed. Call it before the first use of the extension's classes. */
    public void require() {
        if (!isInstalled()) {
            throw Exit.USAGE.because("this command runs in the node's application, which lacks its extension; add the"
                    + " dependency org.tallystick:" + artifact + " there");
        }
    }
}
