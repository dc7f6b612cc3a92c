package org.tallystick.examples.municipality.polls;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.polls.RollFile.RollEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The codes of one poll. They are derived from the seed, the voter roll's salt and a number, and are never stored. */
final class PollCodes {
    private final String poll;
    private final String secret;
    private final RollFile roll;

    PollCodes(String poll, Hash seed, RollFile roll) {
        this.poll = poll;
        this.secret = seed.toHex() + roll.salt().toHex();
        this.roll = roll;
    }

    RollFile roll() {
        return roll;
    }

    /** Returns the code in a voter's first letter. */
    String codeOf(RollEntry voter) {
        return derive("letter " + voter.number());
    }

    /** Returns the spare code that belongs to a cancellation, by its 1-based number. */
    String spare(int cancellation) {
        return derive("spare " + cancellation);
    }

    int spares() {
        return CredentialList.maxSpares(roll.voters().size());
    }

    /** Computes all public credentials, which takes seconds for a large poll. */
    Registrar registrar() {
        Stream<String> spares = IntStream.rangeClosed(1, spares()).mapToObj(this::spare);
        return Registrar.of(
                poll,
                Stream.concat(roll.voters().stream().map(this::codeOf), spares).toList());
    }

    Bytes credentialOf(String code) {
        return Registrar.of(poll, List.of(code)).credentials().get(0);
    }

    private String derive(String purpose) {
        return Registrar.code(Sha256.hash(Bytes.utf8(purpose + " of " + secret)));
    }
}
