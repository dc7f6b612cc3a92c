package org.tallystick.internal.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

@Timeout(30)
class BackupTest {
    private final MockSigner alice = MockSigner.numbered(1);
    private final SoloLedger solo = new SoloLedger();

    @TempDir
    private Path directory;

    private List<CompletableFuture<SubmitResult>> issue(Ledger ledger, int count) {
        AccountClient account = ledger.account(alice);
        List<CompletableFuture<SubmitResult>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(account.callForOutcome(
                    TokenContract.ID, TokenCalls.issue("EUR", AccountCodec.idOf(alice.publicKey()), 1)));
        }
        return all;
    }

    private static Receipt last(List<CompletableFuture<SubmitResult>> all) throws Exception {
        Receipt last = null;
        for (CompletableFuture<SubmitResult> future : all) {
            last = future.get(20, TimeUnit.SECONDS).receiptOrThrow();
        }
        return last;
    }

    private Path backup(Ledger ledger, String name) throws Exception {
        Path file = directory.resolve(name);
        ledger.operations().backup(file).get(20, TimeUnit.SECONDS);
        return file;
    }

    private void restore(Path file, InMemoryStorage into) {
        LedgerStores.restore(file, into, solo.genesis(), new SequencerEngine());
    }

    @Test
    void backupTakenUnderLoadIsAConsistentLedgerThatContinues() throws Exception {
        Path file = directory.resolve("ledger.backup");
        BlockRef saved;
        Receipt early;
        try (Ledger ledger = solo.open()) {
            early = last(issue(ledger, 20));
            List<CompletableFuture<SubmitResult>> load = issue(ledger, 300);
            saved = ledger.operations().backup(file).get(20, TimeUnit.SECONDS);
            last(load);
            assertThat(ledger.head().height()).isGreaterThanOrEqualTo(saved.height());
        }
        InMemoryStorage restored = new InMemoryStorage();
        restore(file, restored);
        try (Ledger ledger = solo.storage(restored).open()) {
            assertThat(ledger.head()).isEqualTo(saved);
            assertThat(ledger.chain().transaction(early.transactionId()).get(10, TimeUnit.SECONDS))
                    .isPresent();
            assertThat(last(issue(ledger, 3)).height()).isGreaterThan(saved.height());
        }
    }

    @Test
    void aNodeRetainsTheKeyHistoryOfItsOwnBackupsOnly() throws Exception {
        InMemoryStorage original = new InMemoryStorage();
        Path own;
        try (Ledger ledger = solo.storage(original).open()) {
            last(issue(ledger, 2));
            own = backup(ledger, "own");
        }
        Path foreign = directory.resolve("foreign");
        try (LedgerStore store = original.open(GenesisCodec.chainId(solo.genesis()), FinalChain.SCHEMA_VERSION);
                ChainView view = FinalChain.open(store, solo.genesis()).view();
                OutputStream out = Files.newOutputStream(foreign)) {
            Backup.write(view, FinalChain.SCHEMA_VERSION, PrivateKey.generate(new SecureRandom()), out, () -> false);
        }

        assertThat(isHistoryTruncatedAfterRestoring(own)).isFalse();
        assertThat(isHistoryTruncatedAfterRestoring(foreign)).isTrue();
    }

    private boolean isHistoryTruncatedAfterRestoring(Path file) {
        InMemoryStorage restored = new InMemoryStorage();
        restore(file, restored);
        TokenContract.Holding unused = new TokenContract.Holding(Hash.ZERO, new AccountId(Hash.ZERO));
        try (Ledger ledger = solo.storage(restored).open()) {
            return ledger.history(HistoryQuery.of(new TokenContract().balances(), unused)
                            .allowPartial())
                    .join()
                    .isTruncated();
        }
    }

    @Test
    void aRestoredStoreLacksTheCustodianMarker() throws Exception {
        InMemoryStorage used = new InMemoryStorage();
        solo.storage(used).open().close();
        Hash chainId = GenesisCodec.chainId(solo.genesis());
        byte[] mark = Backup.USED_BY_CUSTODIAN.toArray();
        try (LedgerStore store = used.open(chainId, FinalChain.SCHEMA_VERSION)) {
            store.commit(new WriteBatch().put(ColumnFamily.META, mark, new byte[] {1}));
        }
        InMemoryStorage restored = new InMemoryStorage();
        try (Ledger ledger = solo.open()) {
            restore(backup(ledger, "marked"), restored);
        }

        try (LedgerStore store = restored.open(chainId, FinalChain.SCHEMA_VERSION)) {
            assertThat(store.get(ColumnFamily.META, mark)).isNull();
        }
    }

    @Test
    @LongRun
    void noCorruptionIsOverlooked() throws Exception {
        byte[] whole;
        try (Ledger ledger = solo.open()) {
            last(issue(ledger, 5));
            whole = Files.readAllBytes(backup(ledger, "whole"));
        }
        for (int at = 0; at < whole.length; at += 1 + whole.length / RunLength.of(40, 200)) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            assertRejected(Files.write(directory.resolve("changed"), changed));
            assertRejected(Files.write(directory.resolve("cut"), Arrays.copyOf(whole, at)));
        }
        assertRejected(Files.write(directory.resolve("longer"), Arrays.copyOf(whole, whole.length + 1)));
    }

    private void assertRejected(Path file) {
        InMemoryStorage place = new InMemoryStorage();
        assertThatThrownBy(() -> restore(file, place)).isInstanceOf(StorageException.class);
        boolean begun;
        try (var store = place.open(GenesisCodec.chainId(solo.genesis()), FinalChain.SCHEMA_VERSION)) {
            boolean[] any = {false};
            store.scan(ColumnFamily.META, new byte[0], null, (key, value) -> {
                any[0] = true;
                return false;
            });
            begun = any[0];
        }
        if (begun) {
            assertThatThrownBy(() -> new SoloLedger().storage(place).open())
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("restore");
        }
    }

    /** The node would come up at the genesis, and its operator would take it for restored. */
    @Test
    void aRestoreThatWasBrokenOffIsNotReplacedByAnEmptyStore() throws Exception {
        solo.absentValidator();
        byte[] whole;
        try (Ledger ledger = solo.open()) {
            whole = Files.readAllBytes(backup(ledger, "whole"));
        }
        Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 1));
        InMemoryStorage place = new InMemoryStorage();
        assertThatThrownBy(() -> restore(cut, place)).isInstanceOf(StorageException.class);

        assertThatThrownBy(() -> solo.storage(place).openWithAutoRecovery().close())
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("restore again");
    }

    @Test
    void whatCannotBeDoneIsRejected() throws Exception {
        InMemoryStorage used = new InMemoryStorage();
        Path file;
        try (Ledger ledger = solo.storage(used).open()) {
            last(issue(ledger, 1));
            file = backup(ledger, "once");
            assertThatThrownBy(() -> backup(ledger, "once")).hasCauseInstanceOf(LedgerException.class);
        }
        assertThatThrownBy(() -> restore(file, used)).isInstanceOf(StorageException.class);
        Genesis other = new SoloLedger().absentValidator().genesis();
        assertThatThrownBy(() -> LedgerStores.restore(file, new InMemoryStorage(), other, new SequencerEngine()))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(StorageException.Kind.WRONG_CHAIN));
    }
}
