package org.tallystick.examples.municipality;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A batch of letters printed by one officer, whose codes become valid when another approves. It contains no codes or names, and
 * the auditor can read it.
 *
 * @param printer the pseudonym of the one officer who has seen the codes
 */
public record PrintRun(Hash printer, List<Envelope> envelopes) {
    /** Maximum that fits in a dossier. */
    public static final int MAX_ENVELOPES = 80;

    static final Index<PrintRun> BY_LETTER = Index.of(
            PrintRun.class,
            "letter",
            run -> run.envelopes().stream().map(Envelope::letter).toList());

    /** A letter's code is assigned once and never changes. */
    static final Index<PrintRun> BY_CODED_LETTER = Index.unique(
            PrintRun.class,
            "coded-letter",
            run -> run.withCodes().stream().map(Envelope::letter).toList());

    static final Index<PrintRun> BY_CODE = Index.unique(
            PrintRun.class,
            "code",
            run -> run.envelopes().stream()
                    .flatMap(envelope -> envelope.code().stream())
                    .toList());
    public static final Kind<PrintRun> KIND = Kind.of(PrintRun.class)
            .listed()
            .guarded()
            .with(BY_LETTER)
            .with(BY_CODED_LETTER)
            .with(BY_CODE);

    /**
     * One letter.
     *
     * @param letter its id
     * @param decision a keyed hash of the rights and amounts that it announces
     * @param code the account of its code; empty if the parent received the code with an earlier decision
     */
    public record Envelope(Hash household, AccountId letter, Hash decision, Optional<AccountId> code) {}

    /** Records for the auditor that another officer printed the notices for a run. */
    public record Notices(Hash notifier) {}

    /** Records for the auditor that a code was used. */
    public record LetterUse(Instant at) {}

    public List<Envelope> withCodes() {
        return envelopes.stream()
                .filter(envelope -> envelope.code().isPresent())
                .toList();
    }
}
