package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.tallystick.application.Secrets;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.RelayVoter;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

/** Kinds of ballot that must never be counted. */
enum FalseBallot {
    /** Random bytes of the right length. */
    NOISE,
    /** A valid ballot without its last byte. */
    CUT,
    /** A well-formed ballot for an unlisted code. */
    UNLISTED,
    /** A valid ballot with one bit of a ciphertext changed. */
    ALTERED,
    /** Uses the public credential of a resident who has not voted yet, in an attempt to lock them out. */
    IMPERSONATING,
    /** Signed with a listed code, but with one choice more than the question allows. */
    TOO_MANY_CHOICES,
    /** Signed with a listed code, but encrypted for another key. */
    OTHER_KEY,
    /** A valid second ballot from the first voter. */
    SECOND;

    private static final int WORD = 32;

    /**
     * Generates a ballot of this kind for a single-question poll.
     *
     * @param number zero-based; different numbers use different codes
     */
    Bytes generate(ScenarioPoll poll, Overview rules, int number) {
        String unused = poll.unusedCode(number);
        return switch (this) {
            case NOISE -> noise(valid(rules, unused).size(), number);
            case CUT -> withoutLastByte(valid(rules, unused));
            case UNLISTED -> valid(rules, Registrar.code(Secrets.random()));
            case ALTERED -> Verdicts.corrupted(valid(rules, unused), 2 * WORD - 1);
            case IMPERSONATING -> withCredentialOf(valid(rules, poll.codeOf(poll.voters() - 1)), valid(rules, unused));
            case TOO_MANY_CHOICES -> valid(withOneChoiceMore(rules), unused);
            case OTHER_KEY -> valid(withOtherKey(rules), unused);
            case SECOND -> valid(rules, poll.codeOf(0));
        };
    }

    /** Chooses as many options as the rules allow. */
    private static Bytes valid(Overview rules, String code) {
        int max = rules.terms().questions().get(0).max();
        return RelayVoter.seal(
                rules, code, List.of(IntStream.range(0, max).boxed().toList()));
    }

    private static Bytes noise(int size, int seed) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private static Bytes withoutLastByte(Bytes ballot) {
        return ballot.slice(0, ballot.size() - 1);
    }

    private static Bytes withCredentialOf(Bytes victim, Bytes ballot) {
        byte[] bytes = ballot.toArray();
        System.arraycopy(victim.toArray(), 0, bytes, 0, WORD);
        return Bytes.wrap(bytes);
    }

    /** Shifts both limits so that the ballot length is unchanged. */
    private static Overview withOneChoiceMore(Overview rules) {
        Terms terms = rules.terms();
        QuestionTerms asked = terms.questions().get(0);
        QuestionTerms wished =
                new QuestionTerms(asked.text(), asked.min() + 1, asked.max() + 1, asked.blank(), asked.budget());
        Terms bent = new Terms(
                terms.poll(),
                terms.organiser(),
                terms.name(),
                terms.description(),
                List.of(wished),
                terms.options(),
                terms.opens(),
                terms.closes(),
                terms.minTurnout(),
                terms.trustees(),
                terms.threshold(),
                terms.credentials());
        return new Overview(rules.head(), bent, rules.election());
    }

    private static Overview withOtherKey(Overview rules) {
        Group group = Group.unmetered();
        FixedElection real = rules.election().orElseThrow();
        FixedElection bent =
                new FixedElection(real.version(), real.json(), group.encode(group.generator()), real.fixed());
        return new Overview(rules.head(), rules.terms(), Optional.of(bent));
    }
}
