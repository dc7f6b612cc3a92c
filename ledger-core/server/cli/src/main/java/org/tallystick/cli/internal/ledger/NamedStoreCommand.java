package org.tallystick.cli.internal.ledger;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.api.CallOutcome;
import org.tallystick.cli.internal.command.AccountNames;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.Call;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.contract.store.WriteAccess;
import org.tallystick.internal.common.contract.ReleaseRules;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A subcommand of {@code log} or {@code kv}, whose first argument names a log or a store. The nested ones belong to both. */
abstract class NamedStoreCommand implements Remote {
    /** The parent command. Its name is that of its contract. */
    interface Family {
        Call<Void> setWriter(String name, AccountId account, boolean allowed);

        Call<Void> setOpen(String name, boolean open);

        Call<Void> setOwner(String name, AccountId owner);

        Call<Void> acceptOwner(String name, AccountId owner);

        Optional<WriteAccess> access(RunningNode node, String name);
    }

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the log or store.")
    String name;

    @ParentCommand
    Family family;

    @Spec
    private CommandSpec spec;

    @Override
    public final Reply run(RunningNode node) throws Exception {
        prepare(node);
        String contract = spec.parent().name();
        if (!node.ledger().state().schemas().containsKey(contract)) {
            throw Exit.USAGE.because(ReleaseRules.describeMissing(contract));
        }
        StoreRecords.requireName(name);
        expectedOwner().ifPresent(expected -> requireOwner(node, expected));
        return execute(node);
    }

    /** Returns the account that must own the name, as it was typed. */
    Optional<String> expectedOwner() {
        return Optional.empty();
    }

    private void requireOwner(RunningNode node, String expected) {
        AccountNames accounts = node.accounts();
        AccountId account = accounts.parse(expected);
        AccountId owner = requireExists(node).owner();
        if (!owner.equals(account)) {
            throw Exit.REJECTED.because(name + " belongs to " + accounts.show(owner) + ", not to " + expected);
        }
    }

    /** Runs before the command looks at the state. */
    void prepare(RunningNode node) {}

    abstract Reply execute(RunningNode node) throws Exception;

    /** Returns who may write; fails for a name that is not in use, which is probably mistyped. */
    final WriteAccess requireExists(RunningNode node) {
        return family.access(node, name).orElseThrow(() -> notFound("nothing has been written to " + name));
    }

    static Exit.CommandFailure notFound(String message) {
        return Exit.REJECTED.because(message).with("reason", "NOT_FOUND");
    }

    static Reply writeProof(Path file, Bytes proof) throws IOException {
        AtomicFiles.createOwnerOnly(file, proof.toArray(), JdkProvider.random());
        return Reply.ok(file + " contains the proof. Verify it with tallystick check-proof.")
                .with("file", file);
    }

    /** Returns text as it is, and bytes in hexadecimal. */
    static String asText(Content content) {
        return content.text().orElseGet(() -> content.asBytes().toHex());
    }

    /** Returns content for a line of a list, in which it must not pass for another item. */
    static String inLine(Content content) {
        return content.text()
                .map(SafeText::line)
                .orElseGet(() -> "bytes " + content.asBytes().toHex());
    }

    /** A command that reads the state once. */
    abstract static class Read extends NamedStoreCommand {
        @Mixin
        private RunningNode.BarrierOption barrier;

        @Option(names = "--owner", paramLabel = "ACCOUNT", description = "Fail unless this account is the owner.")
        private String owner;

        @Override
        final Optional<String> expectedOwner() {
            return Optional.ofNullable(owner);
        }

        @Override
        final void prepare(RunningNode node) {
            barrier.await(node);
        }
    }

    /** A command that sends one call. */
    abstract static class Write extends NamedStoreCommand {
        @Mixin
        private RunningNode.SigningOptions signing;

        @Mixin
        private RunningNode.IdempotencyOption idempotency;

        final AccountId sender(RunningNode node) {
            return signing.account(node);
        }

        final <R> Reply send(RunningNode node, Call<R> call, Function<R, String> describe) {
            CallOutcome<R> result =
                    idempotency.applyTo(signing.at(node)).callForOutcome(call).join();
            Receipt receipt = node.requireSuccess(result.submitted());
            R value = result.resultOrThrow();
            return value == null
                    ? node.finalReply(receipt, "")
                    : node.finalReply(receipt, "\n" + describe.apply(value)).with("value", ValueJson.scalar(value));
        }
    }

    /** A command whose second argument is an account. */
    abstract static class WriteForAccount extends Write {
        @Parameters(index = "1", paramLabel = "ACCOUNT", description = "The name or id of the account.")
        String account;
    }

    /** A command that gives that account a right. */
    abstract static class GrantToAccount extends WriteForAccount {
        @Mixin
        private NewAccountOption newAccount;

        final AccountId grantee(RunningNode node) {
            return newAccount.parse(node, account, () -> sender(node));
        }
    }

    @Command(name = "allow", description = "Allow an account to write.")
    static final class AllowWriter extends GrantToAccount {
        @Override
        Reply execute(RunningNode node) {
            return send(node, family.setWriter(name, grantee(node), true), String::valueOf);
        }
    }

    @Command(name = "revoke", description = "No longer allow an account to write.")
    static final class RevokeWriter extends WriteForAccount {
        @Override
        Reply execute(RunningNode node) {
            return send(node, family.setWriter(name, node.accounts().parse(account), false), String::valueOf);
        }
    }

    @Command(name = "transfer", description = "Make another account the owner.")
    static final class TransferName extends GrantToAccount {
        @Override
        Reply execute(RunningNode node) {
            return send(node, family.setOwner(name, grantee(node)), String::valueOf);
        }
    }

    @Command(name = "accept-owner", description = "Accept the owner, once, to write to another organisation's.")
    static final class AcceptOwner extends WriteForAccount {
        @Override
        Reply execute(RunningNode node) {
            return send(node, family.acceptOwner(name, node.accounts().parse(account)), String::valueOf);
        }
    }

    @Command(name = "open", description = "Allow every account to write.")
    static final class OpenToAll extends Write {
        @Override
        Reply execute(RunningNode node) {
            return send(node, family.setOpen(name, true), String::valueOf);
        }
    }

    @Command(name = "restrict", description = "Let only the owner and the allowed accounts write.")
    static final class RestrictToWriters extends Write {
        @Override
        Reply execute(RunningNode node) {
            return send(node, family.setOpen(name, false), String::valueOf);
        }
    }

    @Command(name = "access", description = "Show the owner and who may write.")
    static final class ShowAccess extends Read {
        @Override
        Reply execute(RunningNode node) {
            WriteAccess access = requireExists(node);
            List<String> writers =
                    access.writers().stream().map(AccountId::toString).toList();
            AccountNames accounts = node.accounts();
            String text = "Owner:  " + accounts.show(access.owner())
                    + access.writers().stream()
                            .map(accounts::show)
                            .map("\nWriter: "::concat)
                            .collect(Collectors.joining())
                    + (access.open() ? "\nEvery account may write." : "");
            return Reply.ok(text)
                    .with("owner", access.owner().toString())
                    .with("open", access.open())
                    .with("writers", writers);
        }
    }
}
