package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class SeedNotesTest {
    private static final SeedNotes NEW = new SeedNotes(Hash.ZERO, 2, Optional.empty());

    private static SeedNotes audited(int choices, int credentials, boolean isFinal) {
        Bytes tally = Bytes.wrap(new byte[2 * Hash.SIZE * choices]);
        Bytes used = Bytes.wrap(new byte[credentials / Byte.SIZE]);
        return NEW.with(new AuditedBallots(Hash.ZERO, new EventChain(Hash.ZERO, 7), tally, used, isFinal));
    }

    @Test
    void everyStageIsReadBackAlsoOfTheLargestPoll() throws MalformedException {
        SeedNotes largest =
                audited(TrusteeRecords.MAX_OPTIONS + TrusteeRecords.MAX_QUESTIONS, PollRecords.MAX_CREDENTIALS, true);
        for (SeedNotes notes : List.of(NEW, audited(3, 16, false), largest)) {
            assertThat(SeedNotes.read(notes.toBytes())).isEqualTo(notes);
        }
    }

    /** Else a seed that has decrypted could pass for one that has not. */
    @Test
    void aChangedOrShortenedFileIsRejected() {
        Bytes file = audited(1, 16, true).toBytes();
        for (int place = 0; place < file.size(); place++) {
            byte[] changed = file.toArray();
            changed[place] ^= 1;
            for (Bytes corrupted : List.of(Bytes.wrap(changed), file.slice(0, place))) {
                assertThatThrownBy(() -> SeedNotes.read(corrupted)).isInstanceOf(MalformedException.class);
            }
        }
    }
}
