package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.application.Staff;
import org.tallystick.examples.municipality.audit.AuditFacts.Enrolment;
import org.tallystick.examples.municipality.audit.AuditFacts.OrderTrail;
import org.tallystick.model.Hash;

/** Audit rules for officers and their orders. */
final class StaffFindings {
    /** Minimum number of orders that each of a pair approved for the other, and that colleagues signed. */
    static final int MIN_ORDERS = 5;

    /** Minimum percentage of each officer's orders that the pair signed together. */
    static final int MIN_PERCENT = 90;

    private StaffFindings() {}

    /** {@code startedAt} is when the town's first order was approved. */
    static List<AuditFinding> of(List<OrderTrail> orders, List<Enrolment> persons, Optional<Instant> startedAt) {
        List<AuditFinding> found = new ArrayList<>();
        orders.forEach(order -> found.addAll(ofOrder(order)));
        List<OrderTrail> approved =
                orders.stream().filter(order -> order.approver().isPresent()).toList();
        AuditFacts.groups(
                        approved,
                        order -> Set.of(order.preparer(), order.approver().orElseThrow()))
                .stream()
                .filter(ofPair -> isClosed(ofPair, approved))
                .forEach(ofPair ->
                        found.add(AuditFinding.of(FindingRule.CLOSED_PAIR, AuditFacts.latest(ofPair, OrderTrail::at))
                                .withAmount(0, ofPair.size())
                                .withPersons(Stream.of(
                                        ofPair.get(0).preparer(),
                                        ofPair.get(0).approver().orElseThrow()))));
        Set<String> names = new HashSet<>();
        for (Enrolment enrolment : persons) {
            Staff staff = enrolment.staff();
            boolean hasOwnName =
                    !staff.name().isEmpty() && names.add(staff.name().toLowerCase(Locale.ROOT));
            if (!hasOwnName || startedAt.filter(enrolment.since()::isAfter).isPresent()) {
                List<Hash> signed = orders.stream()
                        .filter(order -> order.isSignedBy(staff.person()))
                        .map(OrderTrail::id)
                        .toList();
                found.add(AuditFinding.of(FindingRule.NEW_PERSON, enrolment.since())
                        .withAmount(0, signed.size())
                        .withPersons(Stream.of(staff.person()))
                        .withOrders(signed.stream()));
            }
        }
        return found;
    }

    /** Withdrawing one's own order before approval is not a finding. */
    private static List<AuditFinding> ofOrder(OrderTrail order) {
        List<AuditFinding> found = new ArrayList<>();
        boolean isApproved = order.approver().isPresent();
        if (isApproved && !order.isFiled()) {
            found.add(AuditFinding.of(FindingRule.ORDER_NOT_FILED, order.at()));
        }
        if (order.rejecter()
                .filter(person -> isApproved || !person.equals(order.preparer()))
                .isPresent()) {
            found.add(AuditFinding.of(FindingRule.ORDER_REJECTED, order.at()).withPersons(order.rejecter().stream()));
        }
        if (order.failed() > 0) {
            found.add(AuditFinding.of(FindingRule.STEPS_FAILED, order.at()).withAmount(0, order.failed()));
        }
        return found.stream()
                .map(finding -> finding.withOrders(Stream.of(order.id())))
                .toList();
    }

    /** A two-person office has no third officer who could approve. */
    private static boolean isClosed(List<OrderTrail> ofPair, List<OrderTrail> all) {
        List<Hash> pair =
                List.of(ofPair.get(0).preparer(), ofPair.get(0).approver().orElseThrow());
        return all.size() - ofPair.size() >= MIN_ORDERS
                && pair.stream()
                        .allMatch(person ->
                                count(ofPair, order -> order.preparer().equals(person)) >= MIN_ORDERS
                                        && 100L * ofPair.size()
                                                >= MIN_PERCENT * count(all, order -> order.isSignedBy(person)));
    }

    private static long count(List<OrderTrail> orders, Predicate<OrderTrail> counts) {
        return orders.stream().filter(counts).count();
    }
}
