package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

class ValidatorLivenessTest {
    private static final NodeId PEER =
            new NodeId(PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]).publicKey());

    private final ValidatorLiveness presence = new ValidatorLiveness();

    @BeforeEach
    void connect() {
        presence.connected(PEER);
    }

    private boolean report(long height, boolean isIdle) throws MalformedException {
        return presence.reported(PEER, SyncCodec.readStatus(SyncCodec.status(height, Hash.ZERO, new BitSet(), isIdle)));
    }

    private boolean isAliveAfterSilence() {
        IntStream.range(0, 100).forEach(round -> presence.nextRound());
        return presence.isAlive(PEER);
    }

    @Test
    void aSilentPeerIsOfflineUnlessItReportedIdle() throws MalformedException {
        report(1, /* isIdle= */ true);
        assertThat(isAliveAfterSilence()).isTrue();
        report(1, /* isIdle= */ false);
        assertThat(isAliveAfterSilence()).isFalse();
    }

    @Test
    void anIdlePeerIsGoneWithItsConnection() throws MalformedException {
        report(1, /* isIdle= */ true);
        presence.disconnected(PEER);
        report(1, /* isIdle= */ true);
        assertThat(presence.isAlive(PEER)).isFalse();
    }

    @Test
    void aStatusThatOnlyRepeatsItselfIsNoNews() throws MalformedException {
        assertThat(report(1, /* isIdle= */ false)).isTrue();
        assertThat(report(1, /* isIdle= */ false)).isFalse();
        assertThat(report(1, /* isIdle= */ true)).isFalse();
        assertThat(report(2, /* isIdle= */ true)).isTrue();
    }
}
