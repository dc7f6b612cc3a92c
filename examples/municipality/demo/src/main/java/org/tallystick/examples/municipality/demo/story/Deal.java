package org.tallystick.examples.municipality.demo.story;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.statements.WorkBasis;
import org.tallystick.model.Hash;

/** The scenario's independent model of an agreement. Prices are the values entered, never read from a node. Not thread-safe. */
final class Deal {
    /** The type of agreement. */
    enum DealKind {
        /** Seconded staff hours, billed monthly. */
        LENDING,
        /** A secondment whose client never responds. */
        SILENT,
        /** A secondment billed quarterly. */
        QUARTERLY,
        /** A secondment that ends when the client gives notice. */
        ENDING,
        /** A secondment that is transferred to another supplier. */
        MOVING,
        /** An external supplier's hours. */
        OUTSIDE,
        /** Milestones, with a small budget for hours. */
        PROJECT,
        /** Maternity care. */
        CARE
    }

    static final List<String> RATES = List.of("Medewerker", "Adviseur");

    private static final long BASIS_POINTS = 10_000;

    final int number;
    final DealKind kind;
    final String client;
    final int vatPercent;
    final List<String> workers;

    /** First-year hourly rates in cents. */
    final List<Long> prices;

    /** The increase on 1 January, in basis points. */
    final int indexing;

    /** For an external supplier, this is its host. */
    String supplier;

    LocalDate lastDay;

    /** The latest version, passed to the desk helpers. */
    OfferedTerms offer;

    WorkBasis basis;

    private final int firstYear;

    Deal(
            int number,
            DealKind kind,
            String client,
            String supplier,
            List<String> workers,
            LocalDate first,
            LocalDate last) {
        this.number = number;
        this.kind = kind;
        this.client = client;
        this.supplier = supplier;
        this.workers = List.copyOf(workers);
        this.firstYear = first.getYear();
        this.lastDay = last;
        this.prices = new ArrayList<>(List.of(5_835 + 137L * number, 9_199 + 211L * number));
        this.indexing = List.of(250, 0, 315).get(number % 3);
        this.vatPercent = kind == DealKind.CARE ? 0 : List.of(21, 21, 9, 0).get(number % 4);
    }

    Hash id() {
        return offer.agreement();
    }

    /** Returns the routing number, by which the scenario matches invoices to this agreement. */
    String routing() {
        return "KS" + (100_000 + number);
    }

    /** Prices a duration in hundredths of an hour. The rate rises annually, and the line is rounded once. */
    long centsOf(int rate, long hundredths, int year) {
        long price = prices.get(rate);
        for (int passed = firstYear; passed < year; passed++) {
            price = rounded(price * (BASIS_POINTS + indexing), BASIS_POINTS);
        }
        return rounded(price * hundredths, 100);
    }

    long vatOn(long cents) {
        return rounded(cents * vatPercent, 100);
    }

    private static long rounded(long dividend, long divisor) {
        return (2 * dividend + divisor) / (2 * divisor);
    }
}
