package org.tallystick.consensus.internal.forkchoice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.consensus.internal.forkchoice.MissingBlocks.FetchRequest;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

/** The 32 nodes of one organisation name blocks that they never deliver. */
class MissingBlocksTest {
    private static final int LIARS = 32;
    private static final NodeId HONEST = peer(LIARS);
    private static final Hash BLOCK = Hash.ofWords(1, 0, 0, 0);

    private final MissingBlocks missing = new MissingBlocks();

    private static NodeId peer(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    private void announceForgedBlocks() {
        for (int i = 0; i < LIARS * ForkLimits.MAX_WANTS_PER_PEER; i++) {
            missing.add(Hash.ofWords(2, 0, 0, i), 1, peer(i / ForkLimits.MAX_WANTS_PER_PEER));
        }
    }

    @Test
    void forgedBlocksDoNotCrowdOutAnotherPeersBlocks() {
        announceForgedBlocks();
        missing.add(BLOCK, 1, HONEST);
        announceForgedBlocks();

        assertThat(missing.nextRequests()).contains(new FetchRequest(BLOCK, HONEST));
    }

    @Test
    void eachPeerThatNamesABlockIsQueried() {
        for (int i = 0; i <= LIARS; i++) {
            missing.add(BLOCK, 1, peer(i));
        }

        List<FetchRequest> questions = new ArrayList<>();
        while (!missing.isEmpty()) {
            questions.addAll(missing.nextRequests());
        }

        assertThat(questions).contains(new FetchRequest(BLOCK, HONEST));
    }
}
