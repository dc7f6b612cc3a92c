package org.tallystick.cli.internal.node;

import org.tallystick.model.Genesis;
import picocli.CommandLine.Option;

/** The option of the commands that write a genesis, for a ledger without members. */
public final class OpenNetworkOption {
    @Option(
            names = "--open",
            description = "Let any node connect and any account write, permanently. Default: only members.")
    private boolean isOpen;

    boolean isGiven() {
        return isOpen;
    }

    public void applyTo(Genesis.Builder genesis) {
        if (isOpen) {
            genesis.openNetwork();
        }
    }
}
