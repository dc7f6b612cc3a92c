package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Retention;
import org.tallystick.api.TransactionStatus;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Receipt;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.SyncLie;

/** On sockets and RocksDB, sync and automatic rejoining neither halt the ledger nor destroy its history. */
@Timeout(300)
class RecoverySafetyIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Retention SEVEN_YEARS = Retention.ofAge(Duration.ofDays(7 * 365));
    private static final int LIAR = 2;
    private static final int VICTIM = 3;

    private final PrivateKey key = PrivateKey.generate(new SecureRandom());
    private final AtomicBoolean isLying = new AtomicBoolean();
    private final AtomicInteger responsesToVictim = new AtomicInteger();
    private final List<Ledger> uncheckedNodes = new ArrayList<>();
    private LocalCluster cluster;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        uncheckedNodes.forEach(Ledger::close);
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValidatorCatchesUpBesideALiarThatStopsVoting(boolean restartsAfterTheLie) {
        cluster = ledger().create();
        cluster.start(0);
        cluster.start(1);
        cluster.start(LIAR, builder -> builder.transport(lyingTransport()));
        cluster.awaitRunning(0, 1, LIAR);
        issue(cluster.node(0), 20);
        cluster.awaitSameHead(0, 1, LIAR);
        long missed = cluster.node(0).head().height();
        isLying.set(true);
        if (restartsAfterTheLie) {
            cluster.stop(0);
            cluster.stop(1);
            cluster.start(VICTIM);
            await("it has asked the liar for blocks and a snapshot")
                    .atMost(PATIENCE)
                    .until(() -> responsesToVictim.get() >= 3);
            assertThat(cluster.node(VICTIM).head().height()).isZero();
            cluster.stop(VICTIM);
            cluster.start(0);
            cluster.start(1);
        }

        List<Health> reported = new CopyOnWriteArrayList<>();
        Ledger victim = cluster.start(VICTIM, builder -> builder.onHealthChange(reported::add));

        cluster.awaitHeight(missed, VICTIM);
        assertThat(issue(victim, 1).get(0).height()).as("needs its vote").isGreaterThan(missed);
        cluster.awaitRunning(0, 1, VICTIM);
        assertThat(reported).noneMatch(health -> health.has(Health.Cause.CANNOT_SYNC));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.node(0).health().findings(Health.Cause.VALIDATORS_OFFLINE))
                        .noneMatch(
                                offline -> offline.details().get("validators").contains(cluster.name(VICTIM))));
    }

    @Test
    void anObserverKeepsTheLastCopiesOfItsReceiptsAndReportsItsGap() {
        cluster = ledger().validators(1).observers(1).create();
        Ledger validator = cluster.start(0, builder -> builder.retention(Retention.ofBlocks(Retention.MIN_BLOCKS)));
        cluster.start(1, builder -> builder.retention(SEVEN_YEARS));
        cluster.awaitRunning(0);
        List<Receipt> receipts = issue(validator, 50);
        cluster.awaitSameHead(0, 1);
        long left = cluster.node(1).head().height();
        cluster.stop(1);
        issue(validator, 400);
        long firstAtValidator = validator.chain().firstRetained();
        assertThat(firstAtValidator).isGreaterThan(left + 1);

        for (int start = 0; start < 2; start++) {
            Ledger observer = cluster.start(1, builder -> builder.retention(SEVEN_YEARS));

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(observer.health().findings(Health.Cause.HISTORY_GAP))
                            .map(Health.Finding::details)
                            .containsExactly(Map.of("from", "" + (left + 1), "to", "" + (firstAtValidator - 1))));
            assertReadableAndProvable(observer, receipts);
            cluster.stop(1);
        }

        cluster.stop(0);
        Ledger alone = cluster.start(1, builder -> builder.retention(SEVEN_YEARS));
        await().atMost(PATIENCE).until(() -> alone.health().isBlockedBy(Health.Cause.NO_PEERS));
        assertThat(alone.health().findings(Health.Cause.HISTORY_GAP)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void validatorsThatAreOutvotedInTurnKeepReceiptsAndKeyHistory(boolean hasDefaultRetention) {
        cluster = ledger().genesis(genesis -> genesis.contract(UncheckedContract.ID, 1))
                .genesis(Genesis.Builder::openNetwork) // these nodes have no gatekeeper
                .create();
        for (int i = 0; i < 4; i++) {
            uncheckedNodes.add(openUnchecked(i, hasDefaultRetention ? Retention.ALL_BLOCKS : SEVEN_YEARS));
        }
        uncheckedNodes.forEach(node -> node.ready().join());
        List<Receipt> receipts = issue(uncheckedNodes.get(0), 20);
        List<KeyChange<Amount>> history = balanceHistory(uncheckedNodes.get(0));
        assertThat(history).hasSize(20);

        for (int i = 0; i < 4; i++) {
            Ledger outvoted = uncheckedNodes.get(i);
            String call = "a".repeat(i) + "b" + "a".repeat(3 - i);
            long height = uncheckedNodes
                    .get((i + 1) % 4)
                    .account(PrivateKey.generate(new SecureRandom()))
                    .callForOutcome(UncheckedContract.ID, Bytes.utf8(call))
                    .join()
                    .receiptOrThrow()
                    .height();
            await().atMost(PATIENCE)
                    .until(() -> outvoted.head().height() >= height
                            && outvoted.health().isRunning());
            assertThat(outvoted.health().findings(Health.Cause.UNREPRODUCED_BLOCK))
                    .isNotEmpty();
        }

        for (Ledger node : uncheckedNodes) {
            assertReadableAndProvable(node, receipts);
            assertThat(balanceHistory(node)).isEqualTo(history);
        }
    }

    private LocalCluster.Builder ledger() {
        return LocalCluster.in(directory);
    }

    private NettyTransport transport(int index) {
        return NettyTransport.listen(cluster.address(index))
                .bootstrap(IntStream.range(0, cluster.size())
                        .filter(peer -> peer != index)
                        .mapToObj(cluster::address)
                        .toList());
    }

    /** Once it lies, the node overstates its height, offers a true snapshot, and sends no state, block or vote. */
    private Transport lyingTransport() {
        NodeId victim = cluster.validator(VICTIM).node();
        return (context, listener) -> {
            Network network = transport(LIAR).open(context, listener);
            return (Network) Proxy.newProxyInstance(
                    Network.class.getClassLoader(), new Class<?>[] {Network.class}, (proxy, method, arguments) -> {
                        if (!isLying.get() || !method.getName().startsWith("send")) {
                            return method.invoke(network, arguments);
                        }
                        if (arguments[1] instanceof MessageKind kind && kind != MessageKind.CONSENSUS) {
                            NodeId to = (NodeId) arguments[0];
                            if (kind == MessageKind.SYNC_RESPONSE && to.equals(victim)) {
                                responsesToVictim.incrementAndGet();
                            }
                            SyncLie.WITHHELD_SNAPSHOT
                                    .apply(kind, (byte[]) arguments[2])
                                    .ifPresent(lie -> network.send(to, kind, lie));
                        }
                        return true;
                    });
        };
    }

    /** Bypasses the builder, whose checker rejects a nondeterministic contract. */
    private Ledger openUnchecked(int index, Retention retention) {
        List<Contract<?>> contracts = new ArrayList<>(BuiltInContracts.with(new GovernanceContract()));
        contracts.removeIf(contract -> !cluster.genesis().lists(contract.id()));
        contracts.add(new UncheckedContract(index, () -> {}));
        NodeConfig config = new NodeConfig(
                cluster.genesis(),
                cluster.identity(index).nodeKey(),
                List.of(cluster.identity(index).validatorKey().orElseThrow()),
                cluster.storage(index),
                transport(index),
                new BftEngine(),
                contracts,
                new Ed25519Verifier(),
                MempoolLimits.DEFAULT,
                SyncLimits.DEFAULT,
                SystemRuntime::new,
                CodePolicy.DEFAULT);
        return SoloLedger.open(config, retention);
    }

    /** Makes one block for each call. All calls change the same balance. */
    private List<Receipt> issue(Ledger node, int calls) {
        AccountClient account = node.account(key);
        return IntStream.range(0, calls)
                .mapToObj(call -> account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                        .join()
                        .receiptOrThrow())
                .toList();
    }

    private List<KeyChange<Amount>> balanceHistory(Ledger node) {
        AccountClient account = node.account(key);
        TokenContract.Holding holding =
                new TokenContract.Holding(TokenContract.assetId(account.id(), "EUR"), account.id());
        return node.history(
                        HistoryQuery.of(new TokenContract().balances(), holding).allowPartial())
                .join()
                .changes();
    }

    private void assertReadableAndProvable(Ledger node, List<Receipt> receipts) {
        LightClient client = LightClient.of(cluster.genesis(), new BftEngine()::finalityVerifier)
                .acceptingOneSigner();
        for (Receipt receipt : receipts) {
            assertThat(node.chain().status(receipt.transactionId()).join())
                    .isEqualTo(new TransactionStatus.Final(receipt));
            assertThat(client.verify(node.prove(ProofRequest.receipt(receipt.transactionId()))
                            .join()
                            .resultOrThrow()))
                    .isInstanceOf(VerificationResult.Verified.class);
        }
    }
}
