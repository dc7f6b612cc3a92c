package org.tallystick.cli.internal.command;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.gateway.AddressBook;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Governor;
import org.tallystick.model.SafeText;

/**
 * The names of accounts: those of the address book, of governors, and {@code contract:NAME}. No account can choose one of these
 * for itself. A name is shown only if it leads back to the same account. An instance serves one command.
 */
public final class AccountNames {
    /** Precedes a contract's name where its account is meant. */
    public static final String CONTRACT_PREFIX = "contract:";

    /** Matches the id of an account, an asset, a block or a transaction. */
    static final Pattern ID = Pattern.compile("\\b\\p{XDigit}{64}\\b");

    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}0-9._:-]+");
    private static final int MAX_SUGGESTIONS = 10;

    /** The accounts that have a name, each with the source of that name. */
    private final Map<String, Map<AccountId, String>> candidates = new TreeMap<>();

    private final Map<AccountId, String> names = new HashMap<>();

    AccountNames(AddressBook addressBook, List<Governor> governors, Set<String> contracts) {
        addressBook.accounts().forEach((name, account) -> add(name, account, "address book"));
        governors.stream()
                .filter(governor -> !Ids.isWhole(governor.name()))
                .forEach(governor -> add(governor.name(), governor.account(), "governor"));
        contracts.forEach(name -> add(CONTRACT_PREFIX + name, new ContractId(name).account(), "contract"));
        addressBook.accounts().keySet().forEach(this::showIfUnique); // the operator's choice comes first
        candidates.keySet().forEach(this::showIfUnique);
    }

    static AccountNames of(RunningNode node) {
        Ledger ledger = node.ledger();
        List<Governor> governors = ledger.governance().status().join().stream()
                .flatMap(status -> status.governance().governors().stream())
                .toList();
        Set<String> contracts = Stream.concat(
                        ledger.state().schemas().keySet().stream(), Stream.of(BatchContract.ID.name()))
                .collect(Collectors.toSet());
        return new AccountNames(node.settings().addressBook(), governors, contracts);
    }

    private void add(String name, AccountId account, String source) {
        candidates.computeIfAbsent(name, unused -> new TreeMap<>()).putIfAbsent(account, source);
    }

    private void showIfUnique(String name) {
        if (candidates.get(name).size() == 1) {
            candidates.get(name).keySet().forEach(account -> names.putIfAbsent(account, name));
        }
    }

    /**
     * Returns the account with an id or a name.
     *
     * @throws IllegalArgumentException if no account has the name, or several do
     */
    public AccountId parse(String text) {
        if (Ids.isWhole(text)) {
            return AccountId.fromHex(Ids.normalize(text));
        }
        Map<AccountId, String> found = candidates.get(text);
        if (found == null) {
            throw new IllegalArgumentException(describeUnknown(text));
        } else if (found.size() > 1) {
            throw new IllegalArgumentException(found.entrySet().stream()
                    .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                    .collect(Collectors.joining(" or ", "the name " + text + " is ambiguous: it means ", "")));
        }
        return found.keySet().iterator().next();
    }

    /** Returns the accounts that have a name; usually one or none. */
    public Set<AccountId> accountsNamed(String name) {
        return candidates.getOrDefault(name, Map.of()).keySet();
    }

    /** Does not repeat an unknown name, since it may be personal data. */
    private String describeUnknown(String text) {
        if (text.startsWith(CONTRACT_PREFIX)) {
            return "the ledger has no contract " + text.substring(CONTRACT_PREFIX.length());
        }
        List<String> known = candidates.keySet().stream()
                .filter(name -> !name.startsWith(CONTRACT_PREFIX))
                .limit(MAX_SUGGESTIONS)
                .toList();
        return "no account has this name; give an id of 64 hexadecimal digits, " + CONTRACT_PREFIX
                + "NAME, or the name of a governor or in the setting address-book"
                + (known.isEmpty() ? "" : ", such as " + String.join(", ", known));
    }

    /** Returns the accounts that have a name which is not that of a contract. */
    Stream<AccountId> parties() {
        return candidates.entrySet().stream()
                .filter(entry -> !entry.getKey().startsWith(CONTRACT_PREFIX))
                .flatMap(entry -> entry.getValue().keySet().stream());
    }

    public Optional<String> nameOf(AccountId account) {
        return Optional.ofNullable(names.get(account));
    }

    /** Returns an account's name, or else its id, as one word that is safe to print. */
    public String show(AccountId account) {
        return nameOf(account)
                .map(name -> PLAIN_NAME.matcher(name).matches() ? SafeText.line(name) : SafeText.quote(name))
                .orElseGet(account::toString);
    }

    /** Adds the name after each id that has one, for a text in which the reader may need to compare ids. */
    public String annotate(String text) {
        return ID.matcher(text).replaceAll(id -> {
            AccountId account = AccountId.fromHex(id.group());
            return Matcher.quoteReplacement(
                    id.group() + (names.containsKey(account) ? " (" + show(account) + ")" : ""));
        });
    }
}
