package org.tallystick.examples.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.TallystickBuilder;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.TrustFile;
import org.tallystick.client.GatewayException;
import org.tallystick.client.RemoteLedger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.store.LogContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.support.AtomicFiles;

/** A remote client of a ledger that has grown, while its founder serves an early copy. */
@Timeout(180)
class RemoteTrustIT {
    @TempDir
    private Path directory;

    private final PrivateKey key = PrivateKey.generate(new SecureRandom());
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private Tallystick grown;
    private Tallystick copy;

    @BeforeEach
    void growAndCopy() throws IOException {
        try (Tallystick founder = Tallystick.open(directory.resolve("first"))) {
            founder.admitWithReadAccess(AccountCodec.idOf(key.publicKey())).join();
        }
        AtomicFiles.copyTree(directory.resolve("first"), directory.resolve("copy"));
        copy = keep(node("copy").gateway("127.0.0.1:0").open());
        grown = keep(node("first").listen("127.0.0.1:0").gateway("127.0.0.1:0").open());
        grown.log("orders").append("3 lamps").join();
        Tallystick second =
                keep(node("second").peers(grown.operations().listenAddress()).join(grown.genesisFile()));
        grown.addValidators(second.card()).join();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        resources.push(resource);
        return resource;
    }

    private TallystickBuilder node(String name) {
        return Tallystick.builder(directory.resolve(name));
    }

    private RemoteLedger connect(RemoteLedger.Builder builder, Tallystick... nodes) {
        Stream.of(nodes)
                .forEach(node -> builder.gateways(List.of(node.gatewayUri().orElseThrow())));
        return keep(builder.signIn(key).connect());
    }

    private static String firstOrder(RemoteLedger client) {
        return client.log("orders").get(0).join().orElseThrow().text();
    }

    @Test
    void theFoundersBranchIsNeverBelieved() {
        assertThat(firstOrder(connect(RemoteLedger.builder(grown.chainId()), copy, grown)))
                .as("a copy that is only behind")
                .isEqualTo("3 lamps");

        copy.log("orders").append("300 lamps").join();
        assertThat(copy.head().height()).isLessThan(grown.head().height());
        assertOnlyATrustFileSelectsTheBranch();

        while (copy.head().height() <= grown.head().height() + 2) {
            copy.log("orders").append("more").join();
        }
        assertOnlyATrustFileSelectsTheBranch();
    }

    private void assertOnlyATrustFileSelectsTheBranch() {
        RemoteLedger ofChainId = connect(RemoteLedger.builder(grown.chainId()), copy, grown);
        RemoteLedger ofCopy = connect(RemoteLedger.builder(grown.trust()).timeout(Duration.ofSeconds(4)), copy);

        assertThatThrownBy(() -> firstOrder(ofChainId)).hasMessageContainingAll("different branches", "trust file");
        assertThatThrownBy(ofChainId.account(key).call(new LogContract.Append("own", "entry"))::join)
                .hasMessageContaining("different branches");
        assertThatThrownBy(ofChainId::lightClient).hasMessageContaining("different branches");
        assertThatThrownBy(() -> firstOrder(ofCopy)).hasCauseInstanceOf(GatewayException.class);
        assertThat(firstOrder(connect(RemoteLedger.builder(grown.trust()), copy, grown)))
                .isEqualTo("3 lamps");
    }

    @Test
    void aLedgerIsReadAtTheEndOfAnEpochAndItsProofsStartAtTheGenesis() {
        TrustFile atTheEnd = grown.trust();
        Proof head = grown.prove(ProofRequest.epochs()).join().resultOrThrow();
        assertThat(head.attested().nextConfigHash())
                .isNotEqualTo(head.attested().configHash());
        RemoteLedger client = connect(RemoteLedger.builder(atTheEnd), grown);

        assertThat(firstOrder(client)).isEqualTo("3 lamps");
        assertThat(client.log("orders")
                        .prove(0)
                        .join()
                        .verify(client.lightClient())
                        .text())
                .isEqualTo("3 lamps");
        assertThat(client.trust()).isEqualTo(atTheEnd);

        grown.log("orders").append("a table").join();
        LightClient ofGenesis = LightClient.of(grown.genesis(), new BftEngine()::finalityVerifier)
                .acceptingOneSigner();
        assertThat(client.log("orders").prove(1).join().verify(ofGenesis).text())
                .isEqualTo("a table");
        assertThat(client.trust().checkpoint().block()).isEqualTo(grown.head().hash());
    }
}
