package org.tallystick.examples.municipality.demo.story;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.tallystick.contracts.agreement.TermsRecords.Party;

/**
 * Shadow accounts for the agreements scenario. Records accepted work and computes each invoice independently, never reading an
 * amount from a node. Thread-safe.
 */
final class ShadowBooks {
    private final List<ShadowInvoice> invoices = new ArrayList<>();
    private final List<String> differences = new ArrayList<>();
    private long differingCents;

    /** An expected invoice, with the last month of its period. Credit notes have negative amounts. */
    record ShadowInvoice(String routing, String client, Party supplier, YearMonth month, long net, long vat) {
        long gross() {
            return net + vat;
        }

        /** Returns the amount a member receives; negative if the member owes it. */
        long centsFor(String member) {
            return (supplier.name().equals(member) ? gross() : 0) - (client.equals(member) ? gross() : 0);
        }
    }

    /** Work statements accepted together produce one invoice. Credits are negative. */
    synchronized void bill(Deal deal, Party supplier, YearMonth month, long cents) {
        long vat = Long.signum(cents) * deal.vatOn(Math.abs(cents));
        invoices.add(new ShadowInvoice(deal.routing(), deal.client, supplier, month, cents, vat));
    }

    synchronized List<ShadowInvoice> invoices() {
        return List.copyOf(invoices);
    }

    long sum(Predicate<ShadowInvoice> which, ToLongFunction<ShadowInvoice> cents) {
        return invoices().stream().filter(which).mapToLong(cents).sum();
    }

    /** Records the difference between an actual and an expected amount. */
    synchronized void compareCents(String what, long expected, long found) {
        differingCents += Math.abs(expected - found);
        compare(what, expected, found);
    }

    /** Records any other mismatch. */
    synchronized void compare(String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            differences.add(what + ": expected " + expected + ", found " + found);
        }
    }

    synchronized long differingCents() {
        return differingCents;
    }

    synchronized List<String> differences() {
        return List.copyOf(differences);
    }
}
