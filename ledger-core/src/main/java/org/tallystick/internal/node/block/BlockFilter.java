package org.tallystick.internal.node.block;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/**
 * Restricts the content of a block after proposals on the same parent have failed. Each restriction has a scenario in
 * {@code QuarantineTest} that fails without it:
 *
 * <ul>
 *   <li>only built-in contracts: {@code governanceWorksWhileBlocksFailWithoutASuspect};
 *   <li>other contracts before the agreed transactions: {@code callsThatRarelyDisagreeDoNotDelayOtherContractsForLong};
 *   <li>the agreed transactions, then other contracts: {@code aStreamOfSplitsWithOneValidatorDownDelaysNoCallForLong};
 *   <li>halving: {@code callsThatAreOnlyTooSlowTogetherBecomeFinalByBisection}.
 * </ul>
 *
 * @param transactions the transactions that may be included
 * @param contracts the application contracts that they may reach
 * @param halvings how often the set of senders is halved
 */
record BlockFilter(Predicate<EncodedTransaction> transactions, Predicate<ContractId> contracts, int halvings) {
    static final BlockFilter NONE = new BlockFilter(transaction -> true, contract -> true, 0);

    /**
     * Returns the filters to try in order, until one yields a transaction. They apply to one parent only, so false reports
     * can only delay calls.
     *
     * @param located the failed proposals with suspect transactions
     * @param unexplained the number of other proposals that failed in execution
     * @param mayBeEmpty whether the engine accepts an empty block, which is then preferred to untried calls of a suspect contract
     */
    static List<BlockFilter> after(List<ResultComparison> located, int unexplained, boolean mayBeEmpty) {
        int failures = located.size() + unexplained;
        if (failures == 0) {
            return List.of(NONE);
        }
        Set<Hash> suspects = new HashSet<>();
        Set<Hash> agreed = new HashSet<>();
        Set<ContractId> suspectContracts = new HashSet<>();
        for (ResultComparison failed : located) {
            failed.agreed()
                    .forEach(index -> agreed.add(failed.trace.transaction(index).id()));
            failed.suspects().forEach(index -> {
                suspects.add(failed.trace.transaction(index).id());
                suspectContracts.addAll(failed.trace.contracts(index));
            });
        }
        Predicate<EncodedTransaction> unsuspected = transaction -> !suspects.contains(transaction.id());
        Predicate<EncodedTransaction> unrelated = unsuspected.and(transaction ->
                !suspectContracts.contains(transaction.transaction().body().contract()));
        List<BlockFilter> filters = new ArrayList<>();
        if (failures >= 3) {
            filters.add(new BlockFilter(unrelated, contract -> false, 0));
        }
        BlockFilter otherContracts =
                new BlockFilter(unrelated, contract -> !suspectContracts.contains(contract), unexplained);
        if (located.size() >= 2) {
            filters.add(otherContracts);
        }
        filters.add(new BlockFilter(
                unsuspected.and(transaction -> agreed.contains(transaction.id())), NONE.contracts, unexplained));
        filters.add(otherContracts);
        if (!mayBeEmpty) {
            filters.add(NONE);
        }
        return filters;
    }

    /** Returns a filter that also excludes the given transactions. */
    BlockFilter without(Set<Hash> ids) {
        return ids.isEmpty()
                ? this
                : new BlockFilter(
                        transactions.and(transaction -> !ids.contains(transaction.id())), contracts, halvings);
    }

    /**
     * Filters each payer's candidates, and preserves the order of each sender's transactions.
     *
     * @param salt selects the senders that remain after halving
     */
    List<List<EncodedTransaction>> apply(List<List<EncodedTransaction>> byPayer, long salt) {
        if (equals(NONE)) {
            return byPayer;
        }
        List<AccountId> senders = byPayer.stream()
                .flatMap(List::stream)
                .filter(transactions)
                .map(BlockFilter::senderOf)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(senders, Long.hashCode(salt * 0x9E3779B97F4A7C15L));
        Set<AccountId> kept =
                senders.stream().limit(Math.max(1, senders.size() >> halvings)).collect(Collectors.toSet());
        return byPayer.stream()
                .map(ofPayer -> ofPayer.stream()
                        .filter(transactions.and(transaction -> kept.contains(senderOf(transaction))))
                        .toList())
                .filter(ofPayer -> !ofPayer.isEmpty())
                .toList();
    }

    private static AccountId senderOf(EncodedTransaction transaction) {
        return transaction.transaction().body().sender();
    }
}
