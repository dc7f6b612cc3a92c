package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.proof.Checkpoint;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A closed ledger whose only node is lost continues from a backup, on a node with new keys. */
@Tag("slow")
@Timeout(120)
class LostNodeKeyTest {
    @TempDir
    private Path directory;

    @Test
    void aRecoveryAdmitsTheNewNodeToItsOrganisation() {
        Path lost = directory.resolve("lost");
        Genesis genesis;
        Signer account;
        try (Tallystick ledger = Tallystick.builder(lost).name("assen").open()) {
            ledger.log("orders").append("before").join();
            ledger.operations().backup(directory.resolve("backup")).join();
            genesis = ledger.genesis();
            account = ledger.accountKey();
        }
        Identity identity = Identity.openOrCreate(directory.resolve("new.keys"), "passphrase".toCharArray());
        restore("backup", "store", genesis, Set.of());

        Hash recovery;
        try (var settings = new NodeSettings("", Map.of(Setting.DIRECTORY, lost.toString()));
                Ledger ledger = new LedgerBuilder()
                        .genesis(genesis)
                        .identity(identity)
                        .storage(RocksDbStorage.at(directory.resolve("store")))
                        .transport(NettyTransport.listen("127.0.0.1", 0))
                        .engine(new BftEngine())
                        .open()) {
            BlockRef head = ledger.head();
            var statement = new RecoveryStatement(
                    head.height(),
                    head.hash(),
                    head.timestamp().toEpochMilli() + 1,
                    ledger.config().next(List.of(identity.validator("assen"))));
            recovery = statement.id(ledger.chainId());
            var signature = RecoveryCertificate.sign(statement, ledger.chainId(), settings.recoveryKey(false));
            ledger.governance()
                    .recover(RecoveryCertificate.of(statement, List.of(signature)))
                    .join()
                    .resultOrThrow();

            ledger.operations().backup(directory.resolve("at-recovery")).join();
            ledger.ready().join();
            assertThat(ledger.log("orders")
                            .as(ledger.account(account))
                            .append("after")
                            .join())
                    .isOne();
        }
        restore("at-recovery", "second-store", genesis, Set.of(recovery));
    }

    private void restore(String backup, String store, Genesis genesis, Set<Hash> recoveries) {
        LedgerStores.restore(
                directory.resolve(backup),
                RocksDbStorage.at(directory.resolve(store)),
                genesis,
                new BftEngine(),
                Checkpoint.of(genesis),
                recoveries);
    }
}
