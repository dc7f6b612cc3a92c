package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A finding of an audit rule, with its evidence. It is a reason to investigate, not proof of wrongdoing.
 *
 * @param at when the last of its facts happened
 * @param cents what is at stake; 0 if the rule is not about an amount
 * @param count how many payouts, payments, steps or orders it is about
 * @param accounts the shops and rights
 * @param persons the pseudonyms of officers
 * @param periods of payouts
 */
public record AuditFinding(
        FindingRule rule,
        Instant at,
        long cents,
        int count,
        List<AccountId> accounts,
        List<Hash> orders,
        List<Hash> persons,
        List<Long> periods) {

    static AuditFinding of(FindingRule rule, Instant at) {
        return new AuditFinding(rule, at, 0, 1, List.of(), List.of(), List.of(), List.of());
    }

    AuditFinding withAmount(long amount, int items) {
        return new AuditFinding(rule, at, amount, items, accounts, orders, persons, periods);
    }

    AuditFinding withAccounts(Stream<AccountId> more) {
        return new AuditFinding(rule, at, cents, count, joined(accounts, more), orders, persons, periods);
    }

    AuditFinding withOrders(Stream<Hash> more) {
        return new AuditFinding(rule, at, cents, count, accounts, joined(orders, more), persons, periods);
    }

    AuditFinding withPersons(Stream<Hash> more) {
        return new AuditFinding(rule, at, cents, count, accounts, orders, joined(persons, more), periods);
    }

    /** Returns a copy that covers the given payouts: their sum, payees, orders and periods. */
    AuditFinding withPayouts(List<PayoutTrail> payouts) {
        List<Long> all = joined(periods, payouts.stream().map(PayoutTrail::period));
        long sum = payouts.stream().mapToLong(PayoutTrail::cents).sum();
        return new AuditFinding(rule, at, sum, payouts.size(), accounts, orders, persons, all)
                .withAccounts(payouts.stream().map(PayoutTrail::payee))
                .withOrders(payouts.stream().map(PayoutTrail::order));
    }

    /** Merges a rule's findings that share a key. */
    static List<AuditFinding> merged(List<AuditFinding> findings, Function<AuditFinding, Object> key) {
        return AuditFacts.groups(findings, key).stream()
                .map(group -> of(group.get(0).rule(), AuditFacts.latest(group, AuditFinding::at))
                        .withAmount(
                                group.stream().mapToLong(AuditFinding::cents).sum(), group.size())
                        .withAccounts(group.stream().flatMap(finding -> finding.accounts().stream()))
                        .withOrders(group.stream().flatMap(finding -> finding.orders().stream())))
                .toList();
    }

    private static <T> List<T> joined(List<T> first, Stream<T> second) {
        return Stream.concat(first.stream(), second).distinct().toList();
    }
}
