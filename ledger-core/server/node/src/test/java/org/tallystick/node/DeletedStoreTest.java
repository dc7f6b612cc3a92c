package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A node from the builder runs again with its keys, but without its store. */
@Tag("slow")
@Isolated("captures the log")
class DeletedStoreTest {
    @TempDir
    Path directory;

    @Test
    void theLogAndTheExceptionGiveARemedyThatWorks() throws Exception {
        Identity identity = Identity.openOrCreate(directory.resolve("keys"), "a passphrase".toCharArray());
        openAndCall(node(identity));
        Files.move(directory.resolve("store"), directory.resolve("deleted"));

        ByteArrayOutputStream captured = new ByteArrayOutputStream();
        PrintStream standardError = System.err;
        System.setErr(new PrintStream(captured, true, StandardCharsets.UTF_8));
        try {
            assertThatThrownBy(() -> openAndCall(node(identity)))
                    .hasMessageContainingAll("has no peers", "its store lacks the outcome of view 1", "declare-loss=");
        } finally {
            System.setErr(standardError);
        }
        String log = captured.toString(StandardCharsets.UTF_8);
        assertThat(log).containsOnlyOnce("older than its signing watermark");

        openAndCall(node(identity).declareLoss(log.replaceFirst("(?s).*declare-loss=(\\w+).*", "$1")));
    }

    private LedgerBuilder node(Identity identity) {
        return new LedgerBuilder()
                .genesis(Genesis.builder("quickstart", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                        .validator(identity.validator("first"))
                        .contract(TokenContract.ID, TokenContract.VERSION)
                        .build())
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine());
    }

    private static void openAndCall(LedgerBuilder node) {
        try (Ledger ledger = node.open()) {
            AccountClient alice = ledger.account(PrivateKey.generate(new SecureRandom()));
            alice.callForOutcome(new TokenContract.Issue("EUR", alice.id(), Amount.of(100)))
                    .join()
                    .resultOrThrow();
        }
    }
}
