package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.TrustFile;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogEntryProof;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogHead;
import org.tallystick.testkit.ContractTestHarness;

/** Runs the code of the guide to the log and the key-value store, on a ledger in a directory. */
@Tag("slow")
@Timeout(120)
class StoresGuideTest {
    @TempDir
    private Path directory;

    @Test
    void anEntryOutlastsARestartAndIsVerifiedWithoutTheLedger() throws Exception {
        try (var ledger = Tallystick.open(directory)) {
            AppendOnlyLog log = ledger.log("audit");
            long index = log.append("{\"user\": 7, \"action\": \"login\"}").join();
            LogEntry entry = log.get(index).join().orElseThrow();
            System.out.println(entry.sender() + " wrote " + entry.text() + " at " + entry.time());
        }

        Path trustFile;
        Bytes proof;
        try (var ledger = Tallystick.open(directory)) {
            keysAreSetAndListed(ledger);
            manyEntriesAreAppended(ledger.log("import"), List.of("a", "b", "c"));
            PrivateKey key = PrivateKey.generate(new SecureRandom());
            AccountId partner = ledger.account(key).id();
            AppendOnlyLog log = ledger.log("audit");
            log.allow(partner).join();
            AccountClient account = ledger.account(key);
            AccountId owner = ledger.account().id();
            ledger.log("audit").as(account).acceptOwner(owner).join();
            assertThat(appendAs(ledger, key)).isOne();
            long size = ledger.log("audit").ownedBy(owner).size().join();
            assertThat(size).isEqualTo(2);

            Bytes file = ledger.log("audit").prove(0).join().toBytes();
            proof = file;
            trustFile = ledger.trustFile();
        }

        assertThat(verify(proof, trustFile).text()).contains("login");
    }

    private static void keysAreSetAndListed(Tallystick ledger) {
        KeyValueStore store = ledger.keyValueStore("prices");
        store.put("fruit/apple", "120").join();

        KeyValue apple = store.get("fruit/apple").join().orElseThrow();
        boolean updated =
                store.compareAndSet("fruit/apple", apple.version(), "125").join();

        List<KeyValue> fruit = store.list("fruit/", 100).join().entries();
        assertThat(updated).isTrue();
        assertThat(fruit).extracting(KeyValue::text).containsExactly("125");
        assertThat(ledger.log(ledger.account().id() + "/audit").append("mine").join())
                .isZero();
    }

    private static void manyEntriesAreAppended(AppendOnlyLog log, List<String> lines) {
        List<CompletableFuture<Long>> appends = new ArrayList<>();
        for (String line : lines) {
            appends.add(log.append(line));
            if (appends.size() == 5_000) {
                appends.forEach(CompletableFuture::join);
                appends.clear();
            }
        }
        appends.forEach(CompletableFuture::join);
        assertThat(log.read(0, 9).join().entries()).extracting(LogEntry::text).isEqualTo(lines);
    }

    private static long appendAs(LedgerClient client, PrivateKey key) {
        AppendOnlyLog log = client.log("audit").as(client.account(key));
        return log.append("from the partner").join();
    }

    private static LogEntry verify(Bytes file, Path trustFile) throws Exception {
        LightClient verifier = TrustFile.load(trustFile).lightClient(new BftEngine()::finalityVerifier);
        LogEntry entry = LogEntryProof.read("audit", 0, file).verify(verifier);
        return entry;
    }

    @Test
    void anAuditorVerifiesAnExportAndALaterOne() {
        Path headFile = directory.resolve("audit.head");
        Path laterFile = directory.resolve("later.export");
        Path trustFile;
        try (var ledger = Tallystick.open(directory.resolve("ledger"))) {
            Instant since = ledger.now();
            manyEntriesAreAppended(ledger.log("audit"), List.of("a", "b", "c"));
            IntStream.range(0, 1_010)
                    .mapToObj(i -> ledger.log("audit").append("entry"))
                    .toList()
                    .forEach(CompletableFuture::join);
            Instant until = since.plusSeconds(3_600);
            AppendOnlyLog log = ledger.log("audit");
            log.export(directory.resolve("all.export"));
            log.export(since, until, directory.resolve("january.export"));
            log.export(1_000, 1_010, directory.resolve("part.export"));
            log.append("later").join();
            log.export(laterFile);
            trustFile = ledger.trustFile();
        }
        Path file = directory.resolve("part.export");

        LightClient verifier = TrustFile.load(trustFile).lightClient(new BftEngine()::finalityVerifier);
        LogExport export = LogExport.verify("audit", file, verifier);
        export.requireCovers(1_000, 1_010);
        export.forEach(entry -> System.out.println(entry.index() + " " + entry.time() + " " + entry.sender()));
        export.head().save(headFile);
        LogExport later = LogExport.verify("audit", laterFile, verifier);
        later.requireExtends(LogHead.load(headFile));

        assertThat(export.from()).isEqualTo(1_000);
        assertThat(later.to()).isEqualTo(1_014);
    }

    @Test
    void aContractReadsAStore() throws Exception {
        ContractTestHarness harness = new ContractTestHarness(new PriceReader());

        harness.call(harness.account("alice"), new KeyValueContract.Put("prices", "apple", "120"));

        assertThat(harness.query(new PriceReader.PriceOfApple())).contains("120");
    }

    public static final class PriceReader extends RecordContract {
        public record PriceOfApple() implements Query<Optional<String>> {}

        public PriceReader() {
            super("price-reader", 1);
            query(
                    PriceOfApple.class,
                    (query, state) -> state.query(new KeyValueContract.Get("prices", "apple"))
                            .flatMap(apple -> apple.content().text()));
        }
    }
}
