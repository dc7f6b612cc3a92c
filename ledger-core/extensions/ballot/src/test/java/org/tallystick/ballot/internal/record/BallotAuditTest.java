package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.ballot.internal.record.SyntheticPollRecord.credential;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.EncryptedTally;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.group.Group;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class BallotAuditTest {
    private final Group group = Group.unmetered();
    private final SyntheticPollRecord poll = new SyntheticPollRecord();
    private final Map<Hash, Bytes> files = new HashMap<>();
    private final BallotAudit audit =
            new BallotAudit(poll.election(), Map.of(credential(0), 1L, credential(1), 3L), files::get);

    @Test
    void itSumsTheLastBallotOfEachCredentialAsOftenAsItWeighs() throws Exception {
        Bytes light = poll.ballot(0, 0);
        Bytes heavy = poll.ballot(1, 1);

        for (Bytes ballot : List.of(poll.ballot(1, 0), light, heavy)) {
            count(poll.json(ballot));
        }

        assertThat(audit.tally()).isEqualTo(sumOf(light, heavy, heavy, heavy));
        assertThat(List.of(audit.credentials(), audit.cast(), audit.counted())).containsExactly(2, 3, 2);
        assertThat(audit.weight()).isEqualTo(4);
        assertThat(audit.isWeighted()).isTrue();
    }

    @Test
    void aReplacedBallotCannotBePlayedAgain() throws Exception {
        String first = poll.json(poll.ballot(0, 0));
        count(first);
        count(poll.json(poll.ballot(0, 1)));

        assertRejects(PollFault.REPLAY, () -> count(first));
    }

    @Test
    void aRejectedBallotIsNamedAndAddsNothing() {
        Bytes twice =
                new BallotEncryptor(poll.election()).encrypt(SyntheticPollRecord.code(0), List.of(List.of(0, 1, 1)));

        assertRejects(PollFault.UNLISTED_CREDENTIAL, () -> count(poll.json(poll.ballot(2, 0))));
        assertRejects(PollFault.OVERALL_PROOF, () -> count(poll.json(twice)));
        assertRejects(PollFault.MALFORMED, () -> count(poll.json(poll.ballot(0, 0)) + " "));

        assertThat(audit.tally()).isEqualTo(sumOf());
        assertThat(audit.counted()).isZero();
    }

    private void count(String json) throws Exception {
        Bytes file = Bytes.utf8(json);
        files.put(Sha256.hash(file), file);
        audit.admit(Sha256.hash(file));
        audit.check(file).complete();
    }

    private Bytes sumOf(Bytes... ballots) {
        Bytes tally = EncryptedTally.empty(group, SyntheticPollRecord.QUESTIONS);
        for (Bytes ballot : ballots) {
            tally = EncryptedTally.plus(
                    group,
                    tally,
                    Words.elements(group, poll.election().ciphertexts(ballot)).orElseThrow());
        }
        return tally;
    }

    private static void assertRejects(PollFault fault, ThrowingCallable counting) {
        assertThatExceptionOfType(RecordRejected.class)
                .isThrownBy(counting)
                .extracting(RecordRejected::fault)
                .isEqualTo(fault);
    }
}
