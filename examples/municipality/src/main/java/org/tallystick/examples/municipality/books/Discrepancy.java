package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.Hash;

/**
 * A payment or a report that was not noted, for a person to look into. It has none of a bank's free text.
 *
 * @param isFromBank false if the financial system has reported it
 * @param reference as far as it looks like one; for a report that cannot be read, its id
 * @param cents negative if they went out; 0 for a report without money
 */
public record Discrepancy(
        ReportOutcome outcome, boolean isFromBank, String reference, long cents, LocalDate day, boolean isOpen) {
    /** Beyond this number of open ones, a further one stands only in the answer to its report or upload. */
    static final int MAX_OPEN = 200;

    private static final Index<Discrepancy> BY_OPEN =
            Index.of(Discrepancy.class, "open", found -> found.isOpen() ? List.of(true) : List.of());

    static final Kind<Discrepancy> KIND = Kind.of(Discrepancy.class).listed().with(BY_OPEN);

    /** The oldest first. */
    static List<Version<Discrepancy>> open(Organisation organisation) {
        return organisation.dossiers().lookup(BY_OPEN, true, 0, MAX_OPEN).versions();
    }

    /** Files each under the id of what was seen, so one that has been dealt with does not come back. */
    static void raise(Organisation organisation, Map<Hash, Discrepancy> seen, Clerk clerk) {
        List<Edit<Discrepancy>> unknown = seen.entrySet().stream()
                .filter(one -> organisation
                        .dossiers()
                        .find(one.getKey(), Discrepancy.class)
                        .isEmpty())
                .map(one -> Edit.create(one.getKey(), one.getValue()))
                .toList();
        if (!unknown.isEmpty()) {
            clerk.fileAll(
                    unknown.stream().limit(MAX_OPEN - open(organisation).size()).toList());
        }
    }

    Discrepancy closed() {
        return new Discrepancy(outcome, isFromBank, reference, cents, day, false);
    }
}
