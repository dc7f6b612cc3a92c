package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.application.Staff;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.BankAccount;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.audit.AuditOperations.BankStep;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Input to the audit rules, read from the ledger and the listed dossiers. All lists are oldest first. */
final class AuditFacts {
    private AuditFacts() {}

    /** A version of a shop's dossier, when it took effect, and the order that adopted it. */
    record ShopState(Instant since, Optional<Hash> order, Business business) {
        String iban() {
            return business.account().iban();
        }
    }

    /** A shop and its dossier versions (at least one). */
    record ShopTrail(AccountId account, List<ShopState> states) {
        ShopState first() {
            return states.get(0);
        }

        ShopState last() {
            return states.get(states.size() - 1);
        }

        /** Returns the first version and every version that changed the IBAN. */
        List<ShopState> accounts() {
            return IntStream.range(0, states.size())
                    .filter(i -> i == 0
                            || !states.get(i).iban().equals(states.get(i - 1).iban()))
                    .mapToObj(states::get)
                    .toList();
        }

        /** Returns the account a payout refers to, if it was in the dossier at the time. */
        Optional<BankAccount> accountOf(PayoutTrail payout) {
            return IntStream.range(0, states.size())
                    .filter(i -> !states.get(i).since().isAfter(payout.at()))
                    .filter(i ->
                            i == states.size() - 1 || !states.get(i + 1).since().isBefore(payout.at()))
                    .mapToObj(i -> states.get(i).business().account())
                    .filter(candidate -> candidate.commitment().equals(payout.bankAccount()))
                    .findFirst();
        }
    }

    /** A payout and its history since it was ordered. */
    record PayoutTrail(
            long period,
            Scheme scheme,
            AccountId payee,
            boolean isFamily,
            long cents,
            Hash bankAccount,
            Hash order,
            Instant at,
            List<BankStep> steps) {

        Settlement settlement() {
            return steps.isEmpty()
                    ? Settlement.ORDERED
                    : steps.get(steps.size() - 1).settlement();
        }

        boolean isOwedAgain() {
            return settlement() == Settlement.RETURNED || settlement() == Settlement.REJECTED;
        }
    }

    /** A payment with a coupon, a card, or a phone just activated by a new letter, which {@code order} issued at {@code madeAt}. */
    record MadePayment(
            Hash order, Instant madeAt, AccountId right, AccountId shop, long cents, Instant at, Instant schemeStart) {}

    /** A change to a family by an order. */
    record FamilyEvent(Instant at, Hash order) {}

    /**
     * A private dossier. The auditor sees only when it changed and which rights were granted in the same step.
     *
     * @param changes all adoptions except the first
     * @param means the paper cards, coupons and replacement letters issued for its rights
     */
    record FamilyTrail(
            List<AccountId> rights,
            List<FamilyEvent> changes,
            List<FamilyEvent> means,
            Optional<FamilyEvent> erasure) {}

    /** An order; {@code at} is when it last changed, and {@code isFiled} whether the service has its calls. */
    record OrderTrail(
            Hash id,
            Instant at,
            Hash preparer,
            Optional<Hash> approver,
            Optional<Hash> rejecter,
            int failed,
            boolean isFiled) {

        boolean isSignedBy(Hash person) {
            return preparer.equals(person) || approver.equals(Optional.of(person));
        }
    }

    /** When a person's first key was enrolled. */
    record Enrolment(Staff staff, Instant since) {}

    /** Returns whether {@code second} is between {@code first} and {@code time} later, inclusive. */
    static boolean isWithin(Instant first, Instant second, Duration time) {
        return !second.isBefore(first) && !second.isAfter(first.plus(time));
    }

    /** Groups items by key, preserving order. */
    static <T> Collection<List<T>> groups(List<T> items, Function<T, Object> key) {
        return items.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    static <T> Instant latest(List<T> items, Function<T, Instant> time) {
        return items.stream().map(time).max(Comparator.naturalOrder()).orElseThrow();
    }
}
