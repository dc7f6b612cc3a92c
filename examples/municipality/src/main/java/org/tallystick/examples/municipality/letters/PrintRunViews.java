package org.tallystick.examples.municipality.letters;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Request;
import org.tallystick.application.Staff;
import org.tallystick.examples.municipality.PrintRun;
import org.tallystick.examples.municipality.PrintRun.Envelope;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.letters.LetterOperations.PrintRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.RunView;
import org.tallystick.examples.municipality.letters.LetterOperations.SeenCode;
import org.tallystick.model.Hash;

/** Shows print runs to officers and auditors. Thread-safe. */
record PrintRunViews(Printings printings) {
    private static final Duration MIN_DELIVERY_TIME = Duration.ofHours(12);
    private static final int PAGE = 20;

    PrintRuns page(long before, Request request) {
        Town town = printings.town();
        Optional<Hash> officer = request.staff().map(Staff::person).filter(person -> town.isOperator());
        Page<PrintRun> page = town.dossiers().newest(PrintRun.class, before, PAGE);
        return new PrintRuns(
                page.versions().stream().map(run -> view(run, officer)).toList(), page.next());
    }

    private RunView view(Version<PrintRun> run, Optional<Hash> officer) {
        List<SeenCode> seen = run.value().withCodes().stream()
                .map(envelope -> seenCode(envelope, run.at()))
                .toList();
        boolean isPrinter = officer.equals(Optional.of(run.value().printer()));
        return new RunView(
                run.id(),
                run.at(),
                printings.staff(run.value().printer()),
                run.value().envelopes().size(),
                seen,
                printings.notifierOf(run.id()).map(printings::staff),
                officer.isPresent() && !isPrinter && !seen.isEmpty());
    }

    private SeenCode seenCode(Envelope envelope, Instant printed) {
        Optional<Instant> used = printings.useOf(envelope.letter());
        return new SeenCode(
                envelope.household(),
                used,
                used.filter(printed.plus(MIN_DELIVERY_TIME)::isAfter).isPresent());
    }
}
