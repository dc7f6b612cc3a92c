package org.tallystick.examples.municipality.demo.story;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.statements.WorkBasis;
import org.tallystick.model.Hash;

/** The scenario's independent model of an agreement. Prices are the values entered, never read from a node. Not thread-safe. */
final class Deal {
    /** What sets an agreement apart. */
    enum DealKind {
        /** Hours of lent staff, each month. */
        LENDING,
        /** The same; its client never answers. */
        SILENT,
        /** The same, each quarter. */
        QUARTERLY,
        /** The same, until its client gives notice. */
        ENDING,
        /** The same, until another supplier takes over. */
        MOVING,
        /** The hours of an outside supplier. */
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

    /** Cents for an hour in the first year. */
    final List<Long> prices;

    /** The rise on 1 January, in hundredths of a percent. */
    final int indexing;

    /** For an outside supplier, its host. */
    String supplier;

    LocalDate lastDay;

    /** The newest version, for the desks. */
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

    /** Hundredths of an hour at a rate: the price rises once a year, and the line is rounded once. */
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
