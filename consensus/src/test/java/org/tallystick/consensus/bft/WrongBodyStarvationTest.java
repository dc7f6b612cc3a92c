package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ProposedBlock;

/** The Byzantine v1 gets its block notarized without v3, stops voting, and sends v3 wrong bodies that it never asked for. */
class WrongBodyStarvationTest {

    @Test
    void withoutWrongBodiesTheClusterGoesOn() {
        assertThat(finalizesEverywhere(false, false)).isTrue();
        assertThat(finalizesEverywhere(false, true)).isTrue();
    }

    @Test
    void wrongBodiesDoNotHaltASynchronousCluster() {
        assertThat(finalizesEverywhere(true, false)).isTrue();
    }

    @Test
    void wrongBodiesDoNotHaltAClusterAfterAShortPartition() {
        assertThat(finalizesEverywhere(true, true)).isTrue();
    }

    private static boolean finalizesEverywhere(boolean sendsWrongBodies, boolean partitions) {
        MiniCluster cluster = new MiniCluster(1, 4);
        cluster.startAll();
        cluster.run(100);
        cluster.crash(1);
        Probe forger = new Probe(4, 1);
        forger.now = cluster.nowMillis();
        ProposedBlock block = forger.block(1, forger.ledger.head(), 5);
        if (partitions) {
            cluster.partition(Set.of(3));
            cluster.node(3).submit(41);
            cluster.run(2_000);
            cluster.partition(Set.of());
        }
        cluster.transmit(1, 0, encode(cluster, forger.proposal(1, 0, block)));
        cluster.transmit(1, 2, encode(cluster, forger.proposal(1, 0, block)));
        Bytes wrong = encode(
                cluster, new Item.BlockReply(new ProposedBlock(block.header(), block.hash(), Bytes.utf8("12345678"))));
        for (int step = 0; step < 10_000 && !cluster.node(3).ledger().isFinal(42); step++) {
            if (sendsWrongBodies) {
                cluster.transmit(1, 3, wrong);
            }
            if (step == 10) {
                cluster.submit(0, 42);
            }
            cluster.run(30);
        }
        return cluster.node(3).ledger().isFinal(42);
    }

    private static Bytes encode(MiniCluster cluster, Item item) {
        return cluster.codec().encode(new Envelope(false, List.of(item)));
    }
}
