package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.StakingTerms;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.p2p.PeerPort;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * A founder unbonds and hands the ledger to its successor. With its old keys it then runs a node of another history, behind a
 * gateway of its own. Both light clients fetch proofs from both gateways. Their clocks are set, so the test waits for no delay.
 */
class LongRangeAttackIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Amount STAKE = Amount.of(4_000_000_000L);
    private static final Identity FOUNDER = Identity.of(Town.key(10), Optional.of(Town.key(11)));
    private static final Identity SUCCESSOR = Identity.of(Town.key(20), Optional.of(Town.key(21)));
    private static final AccountId FOUNDERS_ACCOUNT = Town.id(Town.MUNICIPALITY);
    private static final AccountId SUCCESSORS_ACCOUNT = Town.id(Town.FAMILY);

    /** Short rounds, of which a busy machine may make a node miss many. */
    private static final StakingTerms TERMS = new StakingTerms(
            4, Amount.of(1_000), Duration.ofSeconds(1_000), Duration.ofSeconds(2), Duration.ofSeconds(2), 1_000, 10);

    private final Genesis genesis = Genesis.builder("staked", BftEngine.NAME, Instant.now())
            .validator(FOUNDER.validator("founder"))
            .governance(new Governance(
                    List.of(new Governor("chair", FOUNDERS_ACCOUNT, Town.key(12).publicKey())), 1, 1))
            .economy(Economy.of("TALLY", Map.of(FOUNDERS_ACCOUNT, STAKE, SUCCESSORS_ACCOUNT, STAKE.times(2)))
                    .withStaking(TERMS, List.of(new Economy.InitialStake(FOUNDERS_ACCOUNT, STAKE, 0))))
            .build();
    private final HttpGateway honest = HttpGateway.listen("127.0.0.1", 0).publicScope("");
    private final HttpGateway hostile = HttpGateway.listen("127.0.0.1", 0).publicScope("");

    @TempDir
    private Path directory;

    private LedgerBuilder node(String store, Identity identity, NettyTransport transport) {
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve(store)))
                .transport(transport)
                .engine(new BftEngine());
    }

    private static void call(Ledger ledger, Signer key, Call<?> call) {
        ledger.account(key).callForOutcome(call).join().resultOrThrow();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).until(condition);
    }

    private void handOver(Ledger founder, Ledger successor) {
        founder.ready().join();
        call(
                founder,
                Town.FAMILY,
                Register.sign(
                        founder.chainId(), SUCCESSORS_ACCOUNT, "successor", Town.key(21), Town.key(20), 0, STAKE));
        until(() -> founder.config().validators().size() == 2);
        call(founder, Town.MUNICIPALITY, new Unbond(FOUNDERS_ACCOUNT, STAKE));
        until(() -> successor.config().validators().validators().equals(List.of(SUCCESSOR.validator("successor"))));
        call(successor, Town.FAMILY, new Claim(SUCCESSORS_ACCOUNT));
    }

    private static Bytes fetchProof(HttpGateway gateway, long height) throws IOException {
        try (InputStream in =
                gateway.uri().resolve("/v1/proofs/blocks/" + height).toURL().openStream()) {
            return Bytes.wrap(in.readAllBytes());
        }
    }

    private static Reason rejection(VerificationResult result) {
        assertThat(result).isInstanceOf(VerificationResult.Rejected.class);
        return ((VerificationResult.Rejected) result).reason();
    }

    @Test
    void neitherClientTrustsTheKeysOfAFormerValidator() throws Exception {
        try (PeerPort port = NettyTransport.listen("127.0.0.1", 0).openPort();
                Ledger successor = node("successor", SUCCESSOR, dialling(port))
                        .service(honest)
                        .open()) {
            try (Ledger founder =
                    node("founder", FOUNDER, NettyTransport.on(port)).open()) {
                handOver(founder, successor);
            }
            try (Ledger rewritten = node("rewritten", FOUNDER, NettyTransport.listen("127.0.0.1", 0))
                    .service(hostile)
                    .open()) {
                rewritten.ready().join();
                call(rewritten, Town.MUNICIPALITY, new Claim(FOUNDERS_ACCOUNT));
                attackBothClients(successor.head().height());
            }
        }
    }

    private static NettyTransport dialling(PeerPort port) {
        int number = Integer.parseInt(port.listenAddress().replaceFirst(".*:", ""));
        return NettyTransport.listen("127.0.0.1", 0).bootstrap(List.of(new InetSocketAddress("127.0.0.1", number)));
    }

    private void attackBothClients(long realHeight) throws Exception {
        Bytes real = fetchProof(honest, realHeight);
        Bytes forged = fetchProof(hostile, 1);
        LightClient asleep =
                LightClient.of(genesis, new BftEngine()::finalityVerifier).acceptingOneSigner();
        Instant end = asleep.trusted().expiry().orElseThrow();
        LightClient misled =
                LightClient.of(genesis, new BftEngine()::finalityVerifier).acceptingOneSigner();
        assertThat(misled.at(end.minusMillis(1)).verify(forged))
                .as("only the period and the checkpoint speak against it")
                .isInstanceOf(VerificationResult.Verified.class);
        Checkpoint recent =
                ((VerificationResult.Verified) asleep.at(end.minusMillis(1)).verify(real)).checkpoint();
        LightClient awake = asleep.movedTo(recent).at(end);

        assertThat(awake.verify(real)).isInstanceOf(VerificationResult.Verified.class);
        assertThat(rejection(awake.verify(forged))).isEqualTo(Reason.NOT_FROM_HERE);
        assertThat(rejection(asleep.at(end).verify(forged))).isEqualTo(Reason.EXPIRED);
        assertThat(rejection(asleep.at(end).verify(real))).isEqualTo(Reason.EXPIRED);

        ClientFiles.install(honest.uri(), directory, "long-range.test.mjs", "support.mjs");
        ProcessBuilder script = new ProcessBuilder("node", "long-range.test.mjs").directory(directory.toFile());
        script.environment()
                .putAll(Map.of(
                        "HONEST", honest.uri().toString(),
                        "HOSTILE", hostile.uri().toString(),
                        "HEIGHT", Long.toString(realHeight),
                        "GENESIS_EXPIRES", Long.toString(end.toEpochMilli()),
                        "NODE_OPTIONS", "--experimental-global-webcrypto"));
        assertThat(Programs.run(script)).contains("pass 2", "fail 0");
    }
}
