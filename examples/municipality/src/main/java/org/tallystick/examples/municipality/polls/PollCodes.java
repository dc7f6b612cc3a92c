package org.tallystick.examples.municipality.polls;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.ballot.Registrar;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The letters of one poll. Codes are derived from the seed, the voter roll's salt and the letter number, and are never stored. */
final class PollCodes {
    private final String poll;
    private final String secret;
    private final List<ListedVoter> voters;

    PollCodes(String poll, Hash seed, RollFile roll) {
        this.poll = poll;
        this.secret = seed.toHex() + roll.salt().toHex();
        this.voters = roll.voters();
    }

    /** Returns a letter by its 1-based number. */
    PollLetter letter(int number) {
        return new PollLetter(voters.get(number - 1), code(number));
    }

    /** Computes all public credentials, which takes seconds for a large poll. */
    Registrar registrar() {
        return Registrar.of(
                poll,
                IntStream.rangeClosed(1, voters.size()).mapToObj(this::code).toList());
    }

    /** The public credential of one letter. */
    Bytes credential(int number) {
        return Registrar.of(poll, List.of(code(number))).credentials().get(0);
    }

    private String code(int number) {
        return Registrar.code(Sha256.hash(Bytes.utf8("letter " + number + " of " + secret)));
    }
}
