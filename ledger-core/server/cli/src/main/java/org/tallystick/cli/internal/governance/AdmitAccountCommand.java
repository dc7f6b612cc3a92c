package org.tallystick.cli.internal.governance;

import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.model.AccountId;
import org.tallystick.node.internal.AccountAdmission;
import org.tallystick.node.internal.AccountAdmission.Access;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Admits a remote client's account to the signer's organisation. */
@Command(name = "admit", description = "Let an account write, as a member of your organisation.")
public final class AdmitAccountCommand implements Remote {
    @Parameters(paramLabel = "ACCOUNT", description = "The account's id or name.")
    private String name;

    @Option(names = "--read", description = "Also let it read everything at your organisation's gateways.")
    private boolean mayRead;

    @Option(names = "--revoke", description = "Undo this: remove it, or end another member's access at your gateways.")
    private boolean isRevocation;

    @Mixin
    private RunningNode.SigningOptions signing;

    @Override
    public Reply run(RunningNode node) {
        AccountId account = account(node);
        AccountAdmission admission = new AccountAdmission(node.ledger(), signing.at(node));
        if (isRevocation && mayRead) {
            throw Exit.USAGE.because("--revoke ends reading and writing; leave out --read");
        }
        try {
            return isRevocation ? revoke(admission, account) : admit(admission, account);
        } catch (AccountAdmission.RefusedException e) {
            throw Exit.REJECTED.because(e.getMessage());
        }
    }

    private static Reply revoke(AccountAdmission admission, AccountId account) {
        boolean isRemoved = admission.revoke(account).join();
        String effect = isRemoved
                ? " is removed, and can neither write nor read."
                : " is not of your organisation. It no longer has the access that this command gives at your gateways.";
        return Reply.ok("Account " + account + effect).with("account", account).with("removed", isRemoved);
    }

    private Reply admit(AccountAdmission admission, AccountId account) {
        String organisation = admission
                .admit(account, mayRead ? Access.READ_AND_WRITE : Access.WRITE)
                .join();
        String rights =
                mayRead ? "It may write, and read at your gateways." : "It may write, and keeps any other right.";
        return Reply.ok("Account " + account + " belongs to \"" + organisation + "\". " + rights)
                .with("account", account)
                .with("organisation", organisation);
    }

    private AccountId account(RunningNode node) {
        try {
            return node.accounts().parse(name);
        } catch (IllegalArgumentException e) {
            throw Exit.USAGE.because(e.getMessage());
        }
    }
}
