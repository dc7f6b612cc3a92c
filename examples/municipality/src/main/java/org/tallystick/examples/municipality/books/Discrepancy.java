package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.Hash;

/**
 * An unmatched payment or report that needs manual review. Contains none of the bank's free text.
 *
 * @param isFromBank false if the financial system has reported it
 * @param reference as far as it looks like one; for a report that cannot be read, its id
 * @param cents negative if they went out; 0 for a report without money
 */
public record Discrepancy(
        ReportOutcome outcome, boolean isFromBank, String reference, long cents, LocalDate day, boolean isOpen) {
    /** Maximum open discrepancies per category. Further ones appear only in the response to their report or upload. */
    static final int MAX_OPEN = 200;

    private static final long SMALL_CENTS = 1_000;

    /** Discrepancy categories, most severe first. Credits are separate because anyone can send money with any text. */
    private enum Pile {
        DEBITS_RETURNS_AND_FAULTS,
        CREDITS,
        SMALL_CREDITS
    }

    private static final Index<Discrepancy> BY_PILE =
            Index.of(Discrepancy.class, "pile", found -> found.isOpen() ? List.of(found.pile()) : List.of());

    static final Kind<Discrepancy> KIND = Kind.of(Discrepancy.class).listed().with(BY_PILE);

    /** Returns open discrepancies by category, oldest first within each. */
    static List<Version<Discrepancy>> open(Organisation organisation) {
        return Stream.of(Pile.values())
                .flatMap(pile -> open(organisation, pile).stream())
                .toList();
    }

    private static List<Version<Discrepancy>> open(Organisation organisation, Pile pile) {
        return organisation.dossiers().lookup(BY_PILE, pile, 0, MAX_OPEN).versions();
    }

    /** Files each under the id of its source, so a resolved discrepancy is not raised again. */
    static void raise(Organisation organisation, Map<Hash, Discrepancy> seen, Clerk clerk) {
        Map<Pile, List<Edit<Discrepancy>>> unknown = seen.entrySet().stream()
                .filter(one -> organisation
                        .dossiers()
                        .find(one.getKey(), Discrepancy.class)
                        .isEmpty())
                .map(one -> Edit.create(one.getKey(), one.getValue()))
                .collect(Collectors.groupingBy(edit -> edit.value().pile(), TreeMap::new, Collectors.toList()));
        unknown.forEach((pile, edits) -> clerk.fileAll(
                edits.stream().limit(MAX_OPEN - open(organisation, pile).size()).toList()));
    }

    private Pile pile() {
        if (cents <= 0 || outcome == ReportOutcome.RETURNED) {
            return Pile.DEBITS_RETURNS_AND_FAULTS;
        }
        return cents < SMALL_CENTS ? Pile.SMALL_CREDITS : Pile.CREDITS;
    }

    Discrepancy closed() {
        return new Discrepancy(outcome, isFromBank, reference, cents, day, false);
    }
}
