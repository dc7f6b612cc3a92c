package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Outcome;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.node.SoloLedger;

/** Four nodes on sockets and RocksDB run a contract that bypasses the checker. */
@Timeout(300)
class QuarantineIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Signer governor = key(100);
    private final Signer sender = key(101);
    private final List<Ledger> ledgers = new ArrayList<>();
    private final CompletableFuture<Void> endOfTest = new CompletableFuture<>();
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private Genesis genesis;
    private int lanes;

    @TempDir
    Path directory;

    private static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, PrivateKey.SEED_SIZE));
    }

    private static AccountId idOf(Signer signer) {
        return AccountCodec.idOf(signer.publicKey());
    }

    @BeforeEach
    void open() {
        Genesis.Builder builder = Genesis.builder("quarantine", "bft", Instant.EPOCH)
                .governance(new Governance(List.of(new Governor("v0", idOf(governor), key(102).publicKey())), 1, 1))
                .closedNetwork()
                .contract(ApprovalsContract.ID, 1)
                .contract(UncheckedContract.ID, 1);
        List.of(governor, sender)
                .forEach(key -> builder.account(idOf(key), new AccountRecord(List.of(key.publicKey()), 1, List.of())));
        for (int i = 0; i < 4; i++) {
            builder.validator(new Validator(
                    "v" + i, key(i).publicKey(), new NodeId(key(10 + i).publicKey())));
        }
        genesis = builder.build();
        for (int i = 0; i < 4; i++) {
            ledgers.add(start(i));
        }
        ledgers.forEach(ledger -> ledger.ready().join());
    }

    private Ledger start(int i) {
        List<Contract<?>> contracts = new ArrayList<>(BuiltInContracts.with(new GovernanceContract()));
        contracts.removeIf(contract -> !genesis.lists(contract.id()));
        contracts.add(new UncheckedContract(i, endOfTest::join)); // ignores interrupts
        NodeConfig config = new NodeConfig(
                genesis,
                key(10 + i),
                List.of(key(i)),
                RocksDbStorage.at(directory.resolve("v" + i)),
                NettyTransport.listen("127.0.0.1", 0).bootstrap(List.copyOf(addresses)),
                new BftEngine(),
                contracts,
                new Ed25519Verifier(),
                MempoolLimits.DEFAULT,
                SyncLimits.DEFAULT,
                SystemRuntime::new,
                CodePolicy.DEFAULT);
        Ledger ledger = SoloLedger.open(config, Retention.ARCHIVE);
        String address = ledger.operations().listenAddress();
        addresses.add(
                new InetSocketAddress("127.0.0.1", Integer.parseInt(address.substring(address.lastIndexOf(':') + 1))));
        return ledger;
    }

    private void restart(int i) throws Exception {
        ledgers.get(i).close();
        ledgers.set(i, start(i));
        ledgers.get(i).ready().get();
    }

    @AfterEach
    void close() {
        ledgers.forEach(Ledger::close);
        endOfTest.complete(null);
    }

    private CompletableFuture<SubmitResult> submit(String call) {
        Transaction body = Transaction.builder(ledgers.get(0).chainId(), idOf(sender))
                .laneAndSequence(lanes++, 0)
                .validUntil(Instant.now().plusSeconds(600))
                .call(UncheckedContract.ID, Bytes.utf8(call))
                .build();
        return ledgers.get(0).submitForOutcome(TransactionCodec.sign(body, List.of(sender)));
    }

    private void decide(Call<?> call) throws Exception {
        Proposal proposal = ledgers.get(0).governance().proposal(call);
        ledgers.get(0)
                .account(governor)
                .callForOutcome(new GovernanceContract.Propose(proposal))
                .get()
                .resultOrThrow();
    }

    @Test
    void theLedgerLosesOnlyTheOffendingCallsAndTheSuggestedRemediesWork() throws Exception {
        for (String call : List.of("abcd", "aabb", "aEaE", "S")) {
            CompletableFuture<SubmitResult> offender = submit(call);
            assertThat(submit("a").get().receiptOrThrow().succeeded()).isTrue();

            SubmitResult.Indeterminate result = (SubmitResult.Indeterminate) offender.get();
            assertThat(result.reason()).contains("contract unchecked", "quarantined");
            for (Ledger ledger : ledgers) {
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(ledger.health().describe())
                                .contains(result.transactionId().toString(), "contract unchecked"));
            }
        }

        CompletableFuture<SubmitResult> pending = submit("abcd");
        pause();
        assertThat(pending).succeedsWithin(PATIENCE);
        assertThat(submit("S").get().receiptOrThrow().outcome()).isInstanceOf(Outcome.Reverted.class);

        decide(new MembersContract.RemoveAccount("", idOf(sender)));
        assertThat(submit("abcd").get().refusal()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aaab", "aaaS"})
    void anOutvotedValidatorRejoinsAndCompletesTheQuorum(String call) throws Exception {
        Hash offender = submit(call).get().receiptOrThrow().transactionId();
        ledgers.get(1).close();

        assertThat(submit("a").get().receiptOrThrow().succeeded()).isTrue();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ledgers.get(3).health().describe())
                        .contains("could not reproduce block", offender + " in contract unchecked"));
    }

    private static Instant tomorrow() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
    }

    private void pause() throws Exception {
        decide(new AccessContract.Stop(
                new AccessContract.Veto("unchecked", ""), new AccessContract.Halt("", "bug", tomorrow())));
    }

    @Test
    void aPauseAndARestartEndASuspension() throws Exception {
        BooleanSupplier isSuspended = () -> ledgers.get(0).health().describe().contains("is suspended");
        while (!isSuspended.getAsBoolean()) {
            CompletableFuture<SubmitResult> offender = submit("S");
            await().atMost(PATIENCE).until(() -> offender.isDone() || isSuspended.getAsBoolean());
        }
        CompletableFuture<SubmitResult> honest = submit("a");
        pause();
        for (int i = 1; i < 4; i++) { // they may have suspended the contract too
            restart(i);
        }
        assertThat(honest.get().receiptOrThrow()).as("not dropped").isNotNull();
        restart(0);
        assertThat(ledgers.get(0).health().describe()).doesNotContain("is suspended");
        assertThat(submit("S").get().receiptOrThrow().outcome()).isInstanceOf(Outcome.Reverted.class);
    }

    @Test
    void theContractIsNamedInsideAnOrder() throws Exception {
        ApprovalsContract.Office office = new ApprovalsContract.Office("clerk", "town", "head");
        decide(new MembersContract.AdmitAccount("", office.account()));
        grant(ApprovalsContract.REGISTRAR, GovernanceContract.ACCOUNT);
        grant(office.role(), idOf(key(103)));
        grant(office.approverRole(), idOf(key(104)));
        for (AccountId person : List.of(idOf(key(103)), idOf(key(104)))) {
            decide(new ApprovalsContract.Enrol("town", person, person.hash()));
            decide(new DeviceRecords.AppointDevice("town", person));
        }
        List<ApprovalsContract.Step> steps =
                List.of(new ApprovalsContract.Step(List.of(new BatchContract.Part("unchecked", Bytes.utf8("aabb")))));
        Hash hash = ApprovalsContract.hashOf(steps);
        Instant end = tomorrow().minus(Duration.ofHours(23));
        var order = new ApprovalsContract.PrepareOrder(office, "test", hash, 1, end, 0, end, Optional.empty());
        Hash id = order.id(ledgers.get(0).chainId(), idOf(key(103)));
        var approval = new ApprovalsContract.ApproveOrder(office, id, hash, 0, end, Optional.empty());
        var relay = ledgers.get(0).account(sender);
        relay.call(new ApprovalsContract.Prepare(sign(order, key(103)))).get();
        relay.call(new ApprovalsContract.Approve(sign(approval, key(104)))).get();

        assertThat(relay.callForOutcome(ApprovalsContract.runsOf(id, steps).get(0))
                        .get()
                        .toString())
                .contains("contract unchecked", "quarantined");
        pause();
    }

    private void grant(String role, AccountId account) throws Exception {
        decide(new AccessContract.GrantToGuest(
                new AccessContract.Holder(role, account, "town"), AccessContract.Terms.UNLIMITED));
    }

    private <T extends Statement> Signed<T> sign(T statement, Signer signer) {
        return new ApprovalsContract().codec().sign(ledgers.get(0).chainId(), statement, idOf(signer), signer);
    }
}
