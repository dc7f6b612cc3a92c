package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.node.TestHost.awaitWithTimeout;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Personal;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.LedgerTemplate.Role;

/** Tenants that fill their quota with other files than those of their store. */
@Timeout(400)
class TenantQuotaIT {
    private static final int MIB = 1 << 20;

    @TempDir
    private static Path directory;

    private static TestHost us;
    private static LedgerTemplate template;

    public static final class Scans extends RecordContract {
        @Personal("post")
        public record Scan(Blob image) {}

        public record Send(Attachment<Scan> scan) implements Call<Hash> {}

        public Scans() {
            super("scans", 1);
            call(Send.class, (send, context) -> send.scan().commitment());
        }
    }

    @BeforeAll
    static void start(@TempDir Path mirror) {
        us = TestHost.withNewKeys(
                directory, Map.of(Setting.QUOTA_MB, "16", Setting.ATTACHMENT_MIRROR, mirror.toString()));
        us.options = builder -> builder.contract(new Scans());
        us.start();
        template = new LedgerTemplate(
                NodeSettings.singleNodeGenesis(
                        us.settings.identity(), us.settings.account().publicKey(), List.of(new Scans())),
                List.of(us.member("us")),
                List.of(Role.ofEachMember("controller")));
    }

    @AfterAll
    static void stop() {
        us.close();
    }

    /** A scan of which two fit into three quarters of the quota, and three do not. */
    private static Hash sendScan(AccountClient sender) {
        Scans.Scan scan = new Scans.Scan(Blob.of(Bytes.wrap(new byte[4 * MIB])));
        return sender.callForOutcome(new Scans.Send(Attachment.of(scan))).join().resultOrThrow();
    }

    @Test
    void attachmentsAreRejectedWhileBlocksStillHaveCapacitySoAnErasureFreesSpace() {
        us.createAlone("post", template);
        Ledger ledger = us.running("post");
        awaitWithTimeout()
                .until(() -> !ledger.query(new AccessContract.HoldersOf("controller", Optional.empty()))
                        .join()
                        .isEmpty());
        AccountClient controller = us.settings.client(ledger);
        controller
                .call(new SetClass(
                        new DataClass("us", "post"),
                        1,
                        0,
                        List.of(ledger.nodeId().key())))
                .join();
        List<Hash> scans = List.of(sendScan(controller), sendScan(controller));

        assertThatThrownBy(() -> sendScan(controller)).hasMessageContaining("space");

        controller.call(new Erase(scans)).join();
        awaitWithTimeout().until(() -> ledger.attachments().usage().bytes() == 0);
        awaitWithTimeout().ignoreExceptions().until(() -> sendScan(controller) != null);
    }

    @Test
    void listsCountAndStopTheirOwnLedgerOnlyUntilTheyShrink() throws IOException {
        us.createAlone("large", us.template());
        us.createAlone("small", us.template());
        Ledger large = us.running("large");
        Path lists = Files.createDirectories(us.directoryOf("large").resolve("lists"))
                .resolve("lists.mv.db");
        try (RandomAccessFile file = new RandomAccessFile(lists.toFile(), "rw")) {
            file.setLength(16 * MIB);
        }

        awaitWithTimeout().until(() -> {
            var unused = us.settings
                    .client(large)
                    .callForOutcome(new TokenContract.Issue("EUR", us.account(), Amount.of(1)));
            return large.health().describe().matches("(?s).*disk quota.*no erasure orders.*");
        });
        us.write("small");

        Files.delete(lists);
        us.running("large");
    }
}
