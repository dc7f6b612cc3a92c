package org.tallystick.examples.municipality.letters;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Letters that two officers have agreed to print. It holds no code and no name, and the auditor reads it.
 *
 * @param printer the pseudonym of the one officer who may see the codes
 */
public record PrintRun(Hash printer, List<Envelope> envelopes) {
    /** The most that fit a dossier. */
    static final int MAX_ENVELOPES = 100;

    static final Index<PrintRun> BY_LETTER = Index.of(
            PrintRun.class,
            "letter",
            run -> run.envelopes().stream().map(Envelope::letter).toList());

    static final Kind<PrintRun> KIND =
            Kind.of(PrintRun.class).listed().guarded().with(BY_LETTER);

    /**
     * One letter.
     *
     * @param letter the account that follows from its code
     * @param decision a keyed hash of the rights and amounts that it announces
     * @param hasCode false for a parent who has a phone already
     */
    public record Envelope(Hash household, AccountId letter, Hash decision, boolean hasCode) {}

    /**
     * That the printer has seen the codes of a run. The auditor reads it.
     *
     * @param codes the accounts of the letters whose codes were shown
     * @param notifier the other officer, who has printed the notices that these letters were sent
     */
    public record Printing(Instant at, List<AccountId> codes, Optional<Hash> notifier) {}

    /** That a code has been used, filed for the auditor. */
    public record LetterUse(Instant at) {}
}
