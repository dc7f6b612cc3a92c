package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.BuildInfo;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.IndexBuild;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Parcels;
import org.tallystick.internal.common.codec.BatchSignatures;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogHead;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * Every later version must open what an earlier one wrote. Each file in {@code kept} has the genesis, store, backup and a proof
 * of one version. They never change; {@code -Dbaseline.record} writes that of the current version.
 */
@Tag("slow")
class RecordedLedgersTest {
    private static final Path KEPT = Path.of("src/test/resources/kept");
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final Identity IDENTITY = Identity.of(key(1), Optional.of(key(2)));
    private static final PrivateKey OWNER = key(3);
    private static final TokenContract.Issue ISSUE =
            new TokenContract.Issue("EUR", AccountCodec.idOf(OWNER.publicKey()), Amount.of(5));
    private static final Query<Amount> BALANCE =
            new TokenContract.BalanceOf(TokenContract.assetId(ISSUE.to(), "EUR"), ISSUE.to());

    private static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, 32));
    }

    private static LedgerBuilder node(Genesis genesis, Path store) {
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(IDENTITY)
                .storage(RocksDbStorage.at(store))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine());
    }

    @BeforeAll
    static void recordIfRequested(@TempDir Path directory) throws IOException {
        if (!Boolean.getBoolean("baseline.record")) {
            return;
        }
        writeLedger(directory);
        Path file = Files.createDirectories(KEPT).resolve(BuildInfo.current().version() + ".zip");
        Files.deleteIfExists(file);
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", true));
                Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.skip(1).sorted().toList()) {
                if (!path.getFileName().toString().matches("(LOG|OPTIONS).*")) { // RocksDB writes local paths there
                    Files.copy(path, zip.getPath(directory.relativize(path).toString()));
                }
            }
        }
    }

    /** Writes a ledger with two epochs, the code of a contract, a log segment, an idempotency key and a batch signature. */
    private static void writeLedger(Path directory) throws IOException {
        Genesis genesis = NodeSettings.genesisBuilder("kept", List.of(new Notebook()))
                .openNetwork()
                .protocol(Parameters.MAX_PROTOCOL)
                .validator(IDENTITY.validator("first"))
                .governance(new Governance(List.of(new Governor("first", ISSUE.to(), key(4).publicKey())), 1, 1))
                .build();
        GenesisFile.save(directory.resolve("genesis.json"), genesis);
        try (Ledger ledger = node(genesis, directory.resolve("store"))
                .contract(new Notebook())
                .open()) {
            Call<?> role = new AccessContract.Grant(
                    new AccessContract.Holder("reader", ISSUE.to(), ""), AccessContract.Terms.UNLIMITED);
            Call<?> decision = new GovernanceContract.Propose(
                    ledger.governance().proposal(role, new Change.SetParameters(genesis.parameters())));
            Stream.of(ISSUE, decision, ISSUE, new Notebook.WritePage(1, "kept"), ISSUE)
                    .forEach(call ->
                            ledger.account(OWNER).callForOutcome(call).join().resultOrThrow());
            ledger.log("kept")
                    .as(ledger.account(OWNER))
                    .withIdempotencyKey("kept")
                    .append("entry")
                    .join();
            appendWithOneSignature(ledger);
            writeAuditFiles(ledger, directory);
            ledger.operations().backup(directory.resolve("backup")).join();
            Files.write(
                    directory.resolve("proof"),
                    ledger.prove(BALANCE).join().resultOrThrow().toBytes().toArray());
        }
    }

    private static void appendWithOneSignature(Ledger ledger) {
        LogContract.Append append = new LogContract.Append("together", "entry");
        Bytes call = ledger.state().codec(LogContract.Append.class).encode(append);
        List<Transaction> bodies = Stream.of(0, 1, 2)
                .map(sequence -> Transaction.builder(ledger.chainId(), ISSUE.to())
                        .laneAndSequence(100, sequence)
                        .validUntil(ledger.now().plus(WAIT))
                        .call(LogContract.ID, call)
                        .build())
                .toList();
        BatchSignatures.sign(bodies, List.of(OWNER), List.of(), Bytes.wrap(new byte[BatchSignatures.SEED_SIZE]))
                .forEach(signed -> assertThat(
                                ledger.submitForOutcome(signed.transaction()).join())
                        .isInstanceOf(SubmitResult.Final.class));
    }

    private static void writeAuditFiles(Ledger ledger, Path directory) {
        LightClient verifier = ledger.lightClient();
        ledger.log("kept").export(directory.resolve("export"));
        LogExport export = LogExport.verify("kept", directory.resolve("export"), verifier);
        export.head().save(directory.resolve("head"));
        new TrustFile(ledger.genesis(), export.verified().checkpoint()).save(directory.resolve(TrustFile.NAME));
    }

    static Stream<File> keptWithAuditFiles() {
        return Stream.of(kept()).filter(file -> !file.getName().equals("0.10.0.zip"));
    }

    @ParameterizedTest
    @MethodSource("keptWithAuditFiles")
    void itsExportVerifiesWithItsTrustFileAndHead(File kept, @TempDir Path directory) throws IOException {
        unzip(kept.toPath(), directory);
        TrustFile trust = TrustFile.load(directory.resolve(TrustFile.NAME));

        LogExport export = LogExport.verify(
                "kept", directory.resolve("export"), trust.lightClient(new BftEngine()::finalityVerifier));

        export.requireExtends(LogHead.load(directory.resolve("head")));
        assertThat(export.logSize()).isEqualTo(1);
    }

    static File[] kept() {
        return KEPT.toFile().listFiles();
    }

    private static void unzip(Path file, Path directory) throws IOException {
        try (var zip = FileSystems.newFileSystem(file);
                Stream<Path> all = Files.walk(zip.getPath("/"))) {
            for (Path entry : all.skip(1).toList()) {
                Files.copy(entry, directory.resolve(entry.toString().substring(1)));
            }
        }
    }

    private static Map<Path, Bytes> contentsOf(Path directory) throws IOException {
        Map<Path, Bytes> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @Test
    void aStoreOrBackupWithAnOlderSchemaIsRefusedByNameAndLeftUntouched(@TempDir Path directory) throws IOException {
        unzip(Path.of("src/test/resources/schema-5.zip"), directory);
        Genesis genesis = GenesisFile.load(directory.resolve("genesis.json"));
        Path store = directory.resolve("store");
        Map<Path, Bytes> before = contentsOf(directory);
        List<ThrowingCallable> uses = List.of(
                () -> node(genesis, store).open().close(),
                () -> LedgerStores.verify(RocksDbStorage.at(store), genesis, true),
                () -> LedgerStores.restore(
                        directory.resolve("backup"),
                        RocksDbStorage.at(directory.resolve("restored")),
                        genesis,
                        new BftEngine()));

        for (ThrowingCallable use : uses) {
            assertThatThrownBy(use)
                    .isInstanceOfSatisfying(
                            StorageException.class,
                            thrown -> assertThat(thrown.kind()).isEqualTo(StorageException.Kind.WRONG_SCHEMA))
                    .hasMessageContaining("schema 5");
        }

        assertThat(contentsOf(directory)).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("kept")
    @Timeout(120)
    void itOpensContinuesAndIsExecutedToTheSameState(File kept, @TempDir Path directory) throws Exception {
        unzip(kept.toPath(), directory);
        Genesis genesis = GenesisFile.load(directory.resolve("genesis.json"));
        assertThat(LightClient.of(genesis, new BftEngine()::finalityVerifier)
                        .acceptingOneSigner()
                        .verify(Bytes.wrap(Files.readAllBytes(directory.resolve("proof")))))
                .isInstanceOf(VerificationResult.Verified.class);
        LedgerStores.restore(
                directory.resolve("backup"),
                RocksDbStorage.at(directory.resolve("restored")),
                genesis,
                new BftEngine());
        for (String store : List.of("store", "restored")) {
            assertThat(LedgerStores.verify(RocksDbStorage.at(directory.resolve(store)), genesis, true)
                            .findings())
                    .isEmpty();
        }
        try (Ledger ledger = node(genesis, directory.resolve("store")).open();
                Ledger fresh = observerOf(ledger)) {
            assertThat(ledger.log("kept").get(0).join().orElseThrow().text()).isEqualTo("entry");
            ledger.account(OWNER).call(ISSUE).join();
            await().atMost(WAIT).until(() -> fresh.query(BALANCE).join().equals(Amount.of(20)));
        }
    }

    @Test
    @Timeout(120)
    void theFirstReleasesLedgerKeepsItsRulesUntilOneProposalRaisesTheProtocol(@TempDir Path directory)
            throws Exception {
        unzip(KEPT.resolve("0.10.0.zip"), directory);
        Genesis genesis = GenesisFile.load(directory.resolve("genesis.json"));
        try (Ledger ledger = node(genesis, directory.resolve("store")).open()) {
            AccountClient owner = ledger.account(OWNER);
            AccountClient early = ledger.account(key(6));
            AccountClient late = ledger.account(key(7));
            AppendOnlyLog log = ledger.log("kept");
            log.as(owner).allow(early.id()).join();
            log.as(early).append("under protocol 1").join();
            assertThatThrownBy(log.as(early).acceptOwner(owner.id())::join)
                    .hasMessageContaining("tallystick propose protocol 3");
            assertThat(problemsOfNewerCode(ledger)).singleElement().asString().contains("propose protocol 3");

            owner.call(new GovernanceContract.Propose(ledger.governance().proposal(Release.protocol(3, 0))))
                    .join();
            await().atMost(WAIT).until(() -> ledger.config().parameters().protocol() == 3);

            assertThat(problemsOfNewerCode(ledger)).isEmpty();
            log.as(early).append("allowed before").join();
            log.as(owner).allow(late.id()).join();
            assertThatThrownBy(log.as(late).append("allowed after")::join).hasMessageContaining("acceptOwner");
            log.as(late).acceptOwner(owner.id()).join();
            log.as(late).append("accepted").join();
            assertThat(log.as(early).append("still allowed").join()).isEqualTo(4);
            assertThat(log.prove(0).join().verify(ledger.lightClient()).text()).isEqualTo("entry");
            assertReplays(ledger);
        }
    }

    @Test
    @Timeout(120)
    void theHistoryOfTheFirstReleasesLedgerIsRebuiltAcrossAProtocolUpgrade(@TempDir Path directory) throws Exception {
        unzip(KEPT.resolve("0.10.0.zip"), directory);
        Genesis genesis = GenesisFile.load(directory.resolve("genesis.json"));
        HistoryQuery<Amount> balance = HistoryQuery.of(
                new TokenContract().balances(),
                new TokenContract.Holding(TokenContract.assetId(ISSUE.to(), "EUR"), ISSUE.to()));
        Path backup = directory.resolve("upgraded.backup");
        KeyHistory<Amount> whole;
        try (Ledger ledger = node(genesis, directory.resolve("store")).open()) {
            AccountClient owner = ledger.account(OWNER);
            owner.call(new GovernanceContract.Propose(ledger.governance().proposal(Release.protocol(3, 0))))
                    .join();
            await().atMost(WAIT).until(() -> ledger.config().parameters().protocol() == 3);
            owner.call(ISSUE).join();
            whole = ledger.history(balance).join();
            ledger.operations().backup(backup).join();
        }
        Path restored = directory.resolve("restored");
        LedgerStores.restore(backup, RocksDbStorage.at(restored), genesis, new BftEngine());

        try (Ledger other = node(genesis, restored)
                .identity(Identity.of(key(5), Optional.empty()))
                .open()) {
            assertThatThrownBy(other.history(balance)::join).hasMessageContaining("rebuild-history");
            other.operations().rebuildHistory().join();
            assertThat(other.history(balance).join().changes()).hasSize(4).isEqualTo(whole.changes());
        }
    }

    @Test
    @Timeout(120)
    void anIndexThatWasAddedUnderProtocolOneIsBuiltOnceTheProtocolIsRaised(@TempDir Path directory) throws Exception {
        unzip(KEPT.resolve("0.10.0.zip"), directory);
        Genesis genesis = GenesisFile.load(directory.resolve("genesis.json"));
        try (Ledger ledger = node(genesis, directory.resolve("store"))
                .contract(new Parcels.First())
                .contract(new Parcels.Second())
                .keeper(node -> node.account(OWNER))
                .open()) {
            AccountClient owner = ledger.account(OWNER);
            release(ledger, new Parcels.First());
            for (int first = 0; first < 3_000; first += 1_000) {
                owner.call(new Parcels.Load(first, 1_000, 0)).join();
            }
            release(ledger, new Parcels.Second());
            assertThat(owner.call(new Parcels.Second.Fill(200)).join().value()).isFalse();
            assertThat(ledger.query(new Parcels.Second.OnDay(7)).join()).hasSize(30);
            assertThatThrownBy(owner.call(new Parcels.Second.RequireFree(7))::join)
                    .hasMessageContaining("DayTaken");
            assertThatThrownBy(owner.call(new BatchContract.FillIndex("parcels", "parcels", 1, 1))::join)
                    .hasMessageContaining("tallystick propose protocol 3");
            assertThat(ledger.state().indexBuilds().join())
                    .extracting(IndexBuild::remainingRows)
                    .containsExactly(2_800);

            owner.call(new GovernanceContract.Propose(ledger.governance().proposal(Release.protocol(3, 0))))
                    .join();

            await().atMost(WAIT).until(() -> ledger.state().indexBuilds().join().isEmpty());
            assertThat(ledger.query(new Parcels.Second.OnDay(7)).join()).hasSize(30);
        }
        assertThat(LedgerStores.verify(RocksDbStorage.at(directory.resolve("store")), genesis, true)
                        .findings())
                .isEmpty();
    }

    private static void release(Ledger ledger, Parcels contract) {
        AccountClient owner = ledger.account(OWNER);
        Release release = ledger.governance()
                .upload(owner, LedgerGovernance.codeOf(contract))
                .join();
        ledger.governance().acceptCode(release.code().orElseThrow()).join();
        owner.call(new GovernanceContract.Propose(ledger.governance().proposal(release)))
                .join();
        await().atMost(WAIT)
                .until(() -> ledger.state().versions(contract.id()).join().size() == contract.version());
    }

    private static List<String> problemsOfNewerCode(Ledger ledger) {
        return ledger.governance()
                .review(List.of(LedgerGovernance.codeOf(new SharedLogWriter())), Locale.ENGLISH)
                .join()
                .get(0)
                .problems();
    }

    private static void assertReplays(Ledger ledger) {
        try (Ledger fresh = observerOf(ledger)) {
            await().atMost(WAIT).until(() -> fresh.head().equals(ledger.head()));
            assertThat(fresh.chain().block(1).join()).isPresent();
        }
    }

    private static Ledger observerOf(Ledger ledger) {
        Map<Setting, String> addresses = Map.of(
                Setting.LISTEN,
                "127.0.0.1:0",
                Setting.PEERS,
                ledger.operations().listenAddress());
        return new LedgerBuilder()
                .genesis(ledger.genesis())
                .identity(Identity.of(key(5), Optional.empty()))
                .storage(new InMemoryStorage())
                .engine(new BftEngine())
                .transport(new NodeSettings("", addresses).transport())
                .open();
    }
}
