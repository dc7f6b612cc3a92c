package org.tallystick.contract.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.EncodedCall;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class ProposalTest {
    private static final Instant END = Instant.parse("2026-01-01T00:00:00Z");
    private static final EncodedCall CALL = new EncodedCall("token", Bytes.utf8("call"));
    private static final Proposal PROPOSAL = Proposal.of(3, END, List.of(CALL));

    @Test
    void aProposalIsAliveInItsEpochUpToItsLastMoment() {
        assertThat(PROPOSAL.isValidAt(3, END)).isTrue();
        assertThat(PROPOSAL.isValidAt(3, END.plusMillis(1))).isFalse();
        assertThat(PROPOSAL.isValidAt(4, END)).isFalse();
    }

    @Test
    void epochAndHeightAreNotNegative() {
        assertThatIllegalArgumentException().isThrownBy(() -> Proposal.of(-1, END, List.of(CALL)));
        assertThatIllegalArgumentException().isThrownBy(() -> PROPOSAL.from(-1));
    }

    @Test
    void callsAreLimitedInNumberAndInTheirTotalSize() {
        EncodedCall overHalf = new EncodedCall("token", Bytes.wrap(new byte[17 * 1024]));
        List<EncodedCall> tooMany = Collections.nCopies(Proposal.MAX_CALLS + 1, CALL);

        assertThatIllegalArgumentException().isThrownBy(() -> Proposal.of(0, END, List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> Proposal.of(0, END, tooMany));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Proposal.of(0, END, List.of(overHalf, overHalf)))
                .withMessageContaining("32 KiB");
    }

    @Test
    void aReasonIsLimitedInBytesAndEvidenceInNumber() {
        String ofTwoBytesEach = "é".repeat(Proposal.MAX_REASON / 2);
        List<Hash> evidence = Collections.nCopies(Proposal.MAX_EVIDENCE + 1, Hash.ZERO);

        assertThat(PROPOSAL.because(ofTwoBytesEach).reason()).isEqualTo(ofTwoBytesEach);
        assertThatIllegalArgumentException().isThrownBy(() -> PROPOSAL.because(ofTwoBytesEach + "."));
        assertThatIllegalArgumentException().isThrownBy(() -> new Proposal(0, 0, END, List.of(CALL), "", evidence));
    }

    @Test
    void aMalformedCallOfTheGovernanceContractIsNoChange() {
        EncodedCall malformed = new EncodedCall(GovernanceContract.ID.name(), Bytes.utf8("junk"));

        assertThat(PROPOSAL.changes()).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Proposal.of(0, END, List.of(malformed)).changes());
    }
}
