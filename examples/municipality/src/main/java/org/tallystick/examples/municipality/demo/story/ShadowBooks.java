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

    /** An invoice as it must be, with the last month of its period. The amounts of a credit note are negative. */
    record ShadowInvoice(String routing, String client, Party supplier, YearMonth month, long net, long vat) {
        long gross() {
            return net + vat;
        }

        /** What it brings a member; negative for what that owes. */
        long centsFor(String member) {
            return (supplier.name().equals(member) ? gross() : 0) - (client.equals(member) ? gross() : 0);
        }
    }

    /** Statements that are accepted together make one invoice. A credit has negative cents. */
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

    /** Notes by how much an amount differs from that of these books. */
    synchronized void compareCents(String what, long expected, long found) {
        differingCents += Math.abs(expected - found);
        compare(what, expected, found);
    }

    /** Notes any other difference. */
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
