package org.tallystick.cli.internal.ledger;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.cli.internal.command.AccountNames;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.ledger.ContractCommands.ParsedOperation;
import org.tallystick.internal.common.schema.AccountFields;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.schema.RecordType;
import picocli.CommandLine.Option;

/**
 * Rejects a typed account id that the ledger has never seen. An id has no checksum, so one wrong digit gives an account whose
 * key nobody has. The block explorer applies the same rules, in {@code new-accounts.js}.
 */
public final class NewAccountOption {
    private static final String NAME = "--new-account";

    /** The calls whose purpose is to introduce an account. */
    private static final Set<String> ADMISSIONS =
            Set.of("members.AdmitAccount", "access.GrantToGuest", "approvals.Enrol", "approvals.AppointDevice");

    private static final Set<String> REVOCATIONS =
            Set.of("members.RemoveAccount", "access.Revoke", "approvals.WithdrawDevice", "governance.RemoveGovernor");

    /** Programs fill in the accounts of these records. */
    private static final List<String> ENVELOPES = List.of("Attachment<", "Signed<", "Proven<");

    @Option(names = NAME, description = "Confirm that an account id which the ledger has never seen is correct.")
    private boolean isConfirmed;

    /** Parses the name or id of an account that receives something. */
    AccountId parse(RunningNode node, String typed, Supplier<AccountId> sender) {
        AccountId account = node.accounts().parse(typed);
        requireSeen(node, Stream.of(account), List.of(typed), sender);
        return account;
    }

    /** Checks the calls of one transaction or proposal. An account that one of them admits is known to the others. */
    public void check(RunningNode node, List<ParsedOperation> calls, List<String> args, Supplier<AccountId> sender) {
        Set<AccountId> admitted = calls.stream()
                .filter(call -> ADMISSIONS.contains(nameOf(call)))
                .flatMap(NewAccountOption::accountsIn)
                .collect(Collectors.toSet());
        Stream<AccountId> recipients = calls.stream()
                .filter(call -> !isRevocation(call))
                .flatMap(NewAccountOption::accountsIn)
                .filter(account -> !admitted.contains(account));
        requireSeen(node, recipients, args, sender);
    }

    private void requireSeen(
            RunningNode node, Stream<AccountId> accounts, List<String> args, Supplier<AccountId> sender) {
        String typed = String.join(" ", args).toLowerCase(Locale.ROOT);
        List<AccountId> typedIds = accounts.distinct()
                .filter(account -> typed.contains(account.toString()))
                .toList();
        if (isConfirmed || typedIds.isEmpty()) {
            return;
        }
        AccountNames names = node.accounts();
        List<String> unseen = typedIds.stream()
                .filter(account -> names.nameOf(account).isEmpty())
                .filter(account -> !node.ledger().state().hasSeen(account).join())
                .filter(account -> !account.equals(sender.get()))
                .map(AccountId::toString)
                .toList();
        if (!unseen.isEmpty()) {
            throw Exit.REJECTED
                    .because("nothing was sent: the ledger has never seen the account "
                            + String.join(" or ", unseen)
                            + ". Check every digit, since what a wrong id receives is lost. If the account is new, add "
                            + NAME)
                    .with("reason", "UNKNOWN_ACCOUNT")
                    .with("accounts", unseen);
        }
    }

    private static String nameOf(ParsedOperation call) {
        return call.contract() + "." + call.value().type().name();
    }

    private static boolean isRevocation(ParsedOperation call) {
        return switch (nameOf(call)) {
            case "token.Approve" -> call.value().values().contains(Amount.ZERO);
            case "log.SetWriter", "kv.SetWriter" -> call.value().values().contains(false);
            default -> REVOCATIONS.contains(nameOf(call));
        };
    }

    private static Stream<AccountId> accountsIn(ParsedOperation call) {
        return AccountFields.in(call.value(), record -> !isEnvelope(record));
    }

    private static boolean isEnvelope(RecordType record) {
        return ENVELOPES.stream().anyMatch(record.name()::startsWith);
    }
}
