package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.IndexBuild;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Retention;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.FillIndex;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Parcels;
import org.tallystick.fixtures.Parcels.Second.OnDay;
import org.tallystick.fixtures.Parcels.Second.RequireFree;
import org.tallystick.internal.node.IndexBuilder;
import org.tallystick.internal.node.KeeperAccount;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Receipt;
import org.tallystick.node.cluster.LocalCluster;

/** The keepers build an index that a release adds, and until then its use fails by name. */
@Tag("slow")
@Timeout(300)
class IndexBuildTest {
    private static final FillIndex STEP = new FillIndex("parcels", "parcels", 1, FillIndex.MAX_ROWS);

    @TempDir
    private Path directory;

    private final List<IndexBuilder> builders = new ArrayList<>();
    private LocalCluster cluster;
    private Ledger ledger;
    private AccountClient writer;

    @AfterEach
    void close() {
        builders.forEach(IndexBuilder::close);
        cluster.close();
    }

    private void start(UnaryOperator<LocalCluster.Builder> options) {
        cluster = options.apply(LocalCluster.in(directory).validators(1).contract(new Parcels.First()))
                .create();
        for (int i = 0; i < cluster.size(); i++) {
            cluster.start(i, builder -> builder.contract(new Parcels.Second()));
        }
        cluster.awaitRunning();
        ledger = cluster.node(0);
        writer = ledger.account(cluster.governorKey(0));
    }

    private void startWithoutKeeper() {
        start(options -> options.setting(Setting.KEEPER, "false"));
    }

    /** Starts a keeper's builder with a short interval. */
    private IndexBuilder startBuilder(Optional<Function<Ledger, AccountClient>> account) {
        IndexBuilder builder = new IndexBuilder(account.map(KeeperAccount::new), Duration.ofMillis(20));
        builders.add(builder);
        builder.start(ledger);
        return builder;
    }

    private void loadAndRelease(int rows) {
        for (int first = 0; first < rows; first += 1_000) {
            writer.call(new Parcels.Load(first, Math.min(1_000, rows - first), 0))
                    .join();
        }
        cluster.release(new Parcels.Second());
    }

    private List<IndexBuild> builds() {
        return ledger.state().indexBuilds().join();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(2))
                .until(condition);
    }

    private void assertComplete(int rows) {
        assertThat(ledger.query(new OnDay(7)).join())
                .isEqualTo(LongStream.iterate(7, number -> number < rows, number -> number + Parcels.DAYS)
                        .boxed()
                        .toList());
    }

    private List<Receipt> receiptsOfSteps() {
        List<Receipt> receipts = new ArrayList<>();
        for (long height = 1; height <= ledger.head().height(); height++) {
            FinalBlock block = ledger.chain().block(height).join().orElseThrow();
            for (Receipt receipt : block.receipts()) {
                var signed = ledger.chain().transaction(receipt.transactionId()).join();
                if (signed.orElseThrow().body().call().hasAt(0, Bytes.utf8("FillIndex"))) {
                    receipts.add(receipt);
                }
            }
        }
        return receipts;
    }

    @Test
    void theKeepersOfAClusterBuildItWithoutSetUpAndWasteFewCalls() {
        start(options -> options.validators(4));
        loadAndRelease(8_000);

        until(() -> builds().isEmpty());

        assertComplete(8_000);
        assertThat(receiptsOfSteps()).filteredOn(Receipt::succeeded).hasSize(8);
        assertThat(receiptsOfSteps()).hasSizeLessThan(8 + cluster.size());
    }

    @Test
    void itsUseFailsByNameUntilAHundredRowsAreLeft() {
        startWithoutKeeper();
        assertThat(ledger.governance()
                        .review(List.of(LedgerGovernance.codeOf(new Parcels.Second())), Locale.ENGLISH)
                        .join()
                        .get(0)
                        .difference())
                .anyMatch(line -> line.contains("index by value.day") && line.contains("keepers build it"));
        loadAndRelease(1_101);
        assertThat(writer.call(STEP).join().value()).isEqualTo(1_000);

        assertThat(builds())
                .singleElement()
                .extracting(IndexBuild::describe)
                .isEqualTo("parcels.parcels by value.day: 1,000 rows indexed, 101 left");
        for (var use : List.of(ledger.query(new OnDay(7)), writer.call(new RequireFree(7)))) {
            assertThatThrownBy(use::join)
                    .cause()
                    .hasMessageContainingAll("is being built", "retry")
                    .isInstanceOfSatisfying(
                            RevertedException.class,
                            reverted -> assertThat(reverted.code()).isEqualTo("index-not-ready"));
        }

        writer.call(new FillIndex("parcels", "parcels", 1, 1)).join();
        assertComplete(1_101);
        assertThatThrownBy(writer.call(new RequireFree(7))::join).hasMessageContaining("DayTaken");
    }

    @Test
    void aQueryOfAnEarlierStateReadsTheRowsThatNoKeeperCanIndexAnyMore() {
        startWithoutKeeper();
        cluster.stop(0);
        ledger = cluster.start(
                0, builder -> builder.contract(new Parcels.Second()).retention(Retention.ARCHIVE));
        cluster.awaitRunning();
        writer = ledger.account(cluster.governorKey(0));
        loadAndRelease(1_100);
        long beforeTheBuild = ledger.head().height();
        writer.call(STEP).join();
        writer.call(STEP).join();

        assertThat(ledger.state().atHeight(beforeTheBuild).query(new OnDay(7)).join())
                .hasSize(11)
                .isEqualTo(ledger.query(new OnDay(7)).join());
    }

    @Test
    void aCallForNoUnfinishedIndexIsNotDue() {
        startWithoutKeeper();
        loadAndRelease(0);
        assertThat(builds()).as("an empty table").isEmpty();
        writer.call(new Parcels.Load(0, 50, 0)).join();
        assertThat(builds()).as("a table that is as old as its index").isEmpty();

        for (FillIndex call : List.of(
                STEP,
                new FillIndex("parcels", "parcels", 2, 1),
                new FillIndex("parcels", "other", 1, 1),
                new FillIndex("other", "parcels", 1, 1),
                new FillIndex("kv", "entries", 1, 1))) {
            assertThatThrownBy(writer.call(call)::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            RevertedException.class,
                            reverted -> assertThat(reverted.reason()).contains(new BatchContract.NotDue()));
        }
    }

    @Test
    void aBuildContinuesAfterARestartAndWhileItsContractIsPaused() {
        startWithoutKeeper();
        loadAndRelease(3_000);
        writer.call(STEP).join();
        var until = ledger.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.MILLIS);
        cluster.decide(new AccessContract.Stop(
                new AccessContract.Veto("parcels", ""), new AccessContract.Halt("", "audit", until)));
        assertThatThrownBy(writer.call(new Parcels.Load(0, 1, 0))::join).hasMessageContaining("stopped");

        cluster.stop(0);
        ledger = cluster.start(
                0,
                builder -> builder.contract(new Parcels.Second()).keeper(node -> node.account(cluster.governorKey(0))));
        cluster.awaitRunning();

        until(() -> builds().isEmpty());
        assertComplete(3_000);
        assertThat(receiptsOfSteps()).hasSize(3);
    }

    @Test
    void stepsFitTheResourceLimitWithTheLargestRows() {
        startWithoutKeeper();
        for (int first = 0; first < 200; first += 4) {
            writer.call(new Parcels.Load(first, 4, 65_000)).join();
        }
        cluster.release(new Parcels.Second());

        startBuilder(Optional.of(node -> writer));

        until(() -> builds().isEmpty());
        assertComplete(200);
        assertThat(receiptsOfSteps())
                .hasSizeGreaterThan(1)
                .allMatch(receipt -> receipt.succeeded()
                        && receipt.resourcesUsed() < ledger.parameters().maxResourceLimit() / 2);
    }

    @Test
    void aBuildThatNoKeeperAdvancesIsReportedWithItsCause() {
        startWithoutKeeper();
        loadAndRelease(2_000);
        String organisation = cluster.name(0);
        cluster.decide(
                new MembersContract.AdmitOrganisation("second"),
                new QuotaRecords.SetQuota(organisation, Optional.of(new QuotaRecords.Quota(1 << 30, 40_000))));
        writer.call(new Parcels.Load(2_000, 130, 0)).join(); // uses more than two thirds of the state quota

        IndexBuilder watcher = startBuilder(Optional.empty());
        IndexBuilder keeper = startBuilder(Optional.of(node -> writer));

        until(() -> watcher.warnings().toString().contains("keeper=true")
                && keeper.warnings().toString().contains("raise that quota"));
        assertThat(keeper.warnings()).singleElement().asString().contains("parcels.parcels by value.day");
        assertThat(receiptsOfSteps()).isEmpty();

        cluster.decide(new QuotaRecords.SetQuota(organisation, Optional.empty()));
        until(() -> builds().isEmpty()
                && keeper.warnings().isEmpty()
                && watcher.warnings().isEmpty());
    }

    @Test
    void aKeeperWithALowFeeLimitTakesSmallerSteps() {
        PrivateKey payer = PrivateKey.fromSeed(new byte[32]);
        Economy economy = Economy.of("TST", Map.of(AccountCodec.idOf(payer.publicKey()), Amount.of(1L << 50)));
        start(options -> options.setting(Setting.KEEPER, "false")
                .genesis(genesis -> genesis.openNetwork().economy(economy)));
        writer = ledger.account(payer);
        loadAndRelease(1_500);

        startBuilder(Optional.of(node -> writer.withFeeLimit(Amount.of(100_000))));

        until(() -> builds().isEmpty());
        assertComplete(1_500);
        assertThat(receiptsOfSteps()).hasSizeGreaterThan(2).allMatch(Receipt::succeeded);
    }
}
