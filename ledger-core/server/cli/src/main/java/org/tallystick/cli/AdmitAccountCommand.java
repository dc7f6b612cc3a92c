package org.tallystick.cli;

import java.util.concurrent.CompletableFuture;
import org.tallystick.cli.TallystickCli.Remote;
import org.tallystick.cli.TallystickCli.Reply;
import org.tallystick.model.AccountId;
import org.tallystick.node.internal.AccountAdmission;
import org.tallystick.node.internal.AccountAdmission.Access;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Admits a remote client's account to the signer's organisation. */
@Command(name = "admit", description = "Let an account write, as a member of your organisation.")
final class AdmitAccountCommand implements Remote {
    @Parameters(paramLabel = "ACCOUNT", description = "The account's id or name.")
    private String name;

    @Option(names = "--read", description = "Also let it read everything at your organisation's gateways.")
    private boolean mayRead;

    @Mixin
    private RunningNode.SigningOptions signing;

    @Override
    public Reply run(RunningNode node) {
        AccountId account = account(node);
        String organisation = send(new AccountAdmission(node.ledger(), signing.at(node)), account)
                .join();
        String rights = mayRead ? "It may write, and read at your gateways." : "It may write.";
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

    private CompletableFuture<String> send(AccountAdmission admission, AccountId account) {
        try {
            return admission.admit(account, mayRead ? Access.READ_AND_WRITE : Access.WRITE);
        } catch (AccountAdmission.RefusedException e) {
            throw Exit.REJECTED.because(e.getMessage());
        }
    }
}
