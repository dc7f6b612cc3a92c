package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;
import org.tallystick.testkit.store.StorageFaults;

/** A node moves a corrupt store away, and has no peer from which to get its blocks. */
@Isolated("captures the log")
class QuarantinedStoreTest {
    private final InMemoryStorage disk = new InMemoryStorage();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @Test
    void neitherTheLogNorHealthAdvisesDeletingTheOnlyCopy() {
        PrintStream standardError = System.err;
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (Ledger ledger = new SoloLedger().storage(disk).absentValidator().openWithAutoRecovery()) {
            AccountClient account = ledger.account(MockSigner.numbered(1));
            issue(account, "EUR");
            corruptAtNextCommit();
            issue(account, "USD");
            await().until(() -> ledger.operations().metrics().head().height() == 0);

            assertThat(log.toString(StandardCharsets.UTF_8))
                    .contains("Keep it", "the only copy")
                    .doesNotContainIgnoringCase("delete");
            assertThat(ledger.health().describe()).doesNotContainIgnoringCase("delete");
        } finally {
            System.setErr(standardError);
        }
    }

    private static void issue(AccountClient account, String symbol) {
        account.callForOutcome(TokenContract.ID, TokenCalls.issue(symbol, account.id(), 1))
                .join();
    }

    private void corruptAtNextCommit() {
        disk.faults(new StorageFaults() {
            @Override
            public Commit onCommit(WriteBatch batch) {
                disk.faults(StorageFaults.NONE);
                throw new StorageException(StorageException.Kind.CORRUPT, "a checksum does not match");
            }
        });
    }
}
