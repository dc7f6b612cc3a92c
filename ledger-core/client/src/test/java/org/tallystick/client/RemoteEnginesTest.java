package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.ProofRequest;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.poa.PoaSettings;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.consensus.pow.PowSettings;
import org.tallystick.fixtures.Grants;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.consensus.ConsensusEngine;

/** The client on ledgers with another consensus engine than BFT. */
class RemoteEnginesTest extends RemoteFixture {
    private RemoteLedger connectTo(ConsensusEngine engine, Bytes settings) {
        Parameters parameters =
                Parameters.DEFAULT.toBuilder().engineSettings(settings).build();
        LocalCluster cluster = keep(LocalCluster.in(directory)
                .validators(1)
                .engine(engine)
                .contract(new Grants())
                .genesis(genesis -> genesis.parameters(parameters))
                .create());
        node = cluster.start(0, builder -> builder.service(first.publicScope("")));
        node.ready().join();
        return connect(first.uri());
    }

    /** Makes a call, checks that a query and a subscription see it, and returns its transaction id. */
    private Hash callQueryAndSubscribe(RemoteLedger client) {
        CompletableFuture<FinalEvent<Grants.Given>> event = new CompletableFuture<>();
        keep(client.subscribe(Grants.Given.class, ChainCursor.START, event::complete));
        Hash id = client.account(FAMILY).call(grant(1)).join().receipt().transactionId();

        assertThat(client.query(new Grants.Find(1)).join()).isPresent();
        assertThat(event.join().receipt().transactionId()).isEqualTo(id);
        for (LedgerClient any : List.of(client, node)) {
            assertThatThrownBy(any.readBarrier()::join)
                    .hasCauseInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("engine " + node.genesis().engine() + " has no read barrier");
            any.awaitPosition(client.positionToken().join()).join();
        }
        return id;
    }

    @Test
    void proofOfAuthoritySupportsAllButTheReadBarrier() {
        RemoteLedger client = connectTo(new PoaEngine(), new PoaSettings(5, 300).encode());
        Hash id = callQueryAndSubscribe(client);

        assertThat(client.proveAndVerify(ProofRequest.transaction(id)).join().subject())
                .isNotNull();
    }

    @Test
    void proofOfWorkAlsoLacksProofs() {
        RemoteLedger verifying =
                connectTo(new PowEngine(), PowSettings.of(1, 300, 10_000, 1_000).encode());
        assertThat(refusalOf(verifying.account(FAMILY).call(grant(1))::join))
                .hasMessageContainingAll("sends no write", "trustGateways");
        assertThat(refusalOf(verifying.query(new Grants.Find(1))::join))
                .hasMessageContainingAll("has no proofs", "unverifiedReads()")
                .hasMessageNotContaining("trustGateways");
        assertThat(keep(builder(first.uri()).unverifiedReads().connect())
                        .query(new Grants.Find(1))
                        .join())
                .isEmpty();
        RemoteLedger client = keep(builder(first.uri()).trustGateways().connect());
        Hash id = callQueryAndSubscribe(client);

        assertThatThrownBy(client.proveAndVerify(ProofRequest.transaction(id))::join)
                .hasMessageContaining("consensus engine does not support light clients");
    }
}
