package org.tallystick.examples.municipality.letters;

import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.examples.municipality.PrintRun;
import org.tallystick.examples.municipality.PrintRun.LetterUse;
import org.tallystick.examples.municipality.PrintRun.Notices;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.Handsets;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.FindDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.LettersOf;
import org.tallystick.examples.municipality.letters.LetterOperations.ListPrintRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenNotices;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;

/** Letters: their content, print permissions and print history. */
public final class LettersPart {
    private LettersPart() {}

    /** Registers the kinds and the print run list on both nodes, and the officers' operations on the town's node. */
    public static void install(Town town, Definition application) {
        application.keep(PrintRun.KIND);
        application.keep(Kind.of(Notices.class).listed());
        application.keep(Kind.of(LetterUse.class).listed());
        Printings printings = new Printings(town);
        Decisions decisions = new Decisions(town);
        LetterOrders orders = new LetterOrders(town, decisions, printings);
        orders.kinds().forEach(application::order);
        application.read(
                ListPrintRuns.class,
                Town.STAFF,
                (list, request) -> new PrintRunViews(printings).page(list.before(), request));
        if (!town.isOperator()) {
            return;
        }
        application.read(FindDueLetters.class, Town.OFFICERS, (find, request) -> orders.due(find.after()));
        application.write(PrepareLetters.class, Town.OFFICERS, orders::prepare);
        application.write(ReplaceLetter.class, Town.OFFICERS, orders::replace);
        application.act(
                BlockLetter.class,
                Town.OFFICERS,
                (block, request) ->
                        new Handsets(town).block(decisions.addressee(block.household(), block.parent()), request));
        PrintRoom room = new PrintRoom(town, decisions, printings);
        application.write(OpenNotices.class, Town.OFFICERS, room::openNotices);
        application.read(LettersOf.class, Town.OFFICERS, (query, request) -> room.lettersOf(query.household()));
    }
}
