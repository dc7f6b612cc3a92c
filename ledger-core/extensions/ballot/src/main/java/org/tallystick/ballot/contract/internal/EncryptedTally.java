package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.model.Bytes;

/** The running sum of ballots, in binary: alpha and beta of each choice. {@link RecordJson#tally} writes it. */
public final class EncryptedTally {
    private EncryptedTally() {}

    /** Returns an empty tally. */
    public static Bytes empty(Group group, List<Question> questions) {
        Bytes identity = group.encode(group.identity());
        List<Bytes> words = new ArrayList<>();
        int count = 2 * Election.choices(questions);
        for (int i = 0; i < count; i++) {
            words.add(identity);
        }
        return Words.join(words);
    }

    /** Adds a ballot's ciphertexts, as returned by {@link BallotBox#check}, to a tally. */
    public static Bytes plus(Group group, Bytes tally, List<Element> ciphertexts) {
        return Words.join(group.accumulate(Words.split(tally), ciphertexts));
    }
}
