package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.model.Genesis;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.projection.SqlProjection;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.TokenCalls;

/**
 * An application that a server loads with a class loader of its own. It uses each call of the library that blocks, always
 * on a thread that was interrupted before.
 */
public final class Deployment implements Consumer<Path> {
    private static final char[] PASSPHRASE = "correct horse".toCharArray();

    private static <T> T interrupted(Callable<T> call) throws Exception {
        Thread.currentThread().interrupt();
        T result;
        try {
            result = call.call();
        } finally {
            assertThat(Thread.interrupted()).as("the flag stays set").isTrue();
        }
        return result;
    }

    @Override
    public void accept(Path directory) {
        try {
            use(directory);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** The first deployment makes keys, genesis and store. The later ones find them, as on a real server. */
    private static void use(Path directory) throws Exception {
        Path scratch = Files.createTempDirectory(directory, "scratch");
        Identity identity = interrupted(() -> Identity.openOrCreate(directory.resolve("node.p12"), PASSPHRASE));
        PrivateKey key = PrivateKey.generate(new SecureRandom());
        interrupted(() -> {
            KeyFile.create(scratch.resolve("accounts.p12"), "alice", key, PASSPHRASE);
            return null;
        });
        Genesis genesis = Genesis.builder("deployed", BftEngine.NAME, Instant.ofEpochSecond(1_700_000_000))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .validator(identity.validator("only"))
                .build();
        interrupted(() -> {
            GenesisFile.save(directory.resolve("genesis.json"), genesis);
            return null;
        });
        assertThat(interrupted(() -> GenesisFile.load(directory.resolve("genesis.json"))))
                .isEqualTo(genesis);
        interrupted(() -> HttpPort.listen("127.0.0.1", 0).open()).close();
        Path backup = scratch.resolve("backup");
        Ledger ledger = interrupted(() -> node(genesis, identity, RocksDbStorage.at(directory.resolve("store")))
                .service(SqlProjection.embedded(directory))
                .service(HttpGateway.listen("127.0.0.1", 0))
                .open());
        try {
            AccountClient account = interrupted(() -> ledger.account(key));
            CompletableFuture<?> call = interrupted(
                    () -> account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1)));
            interrupted(call::join);
            interrupted(() -> ledger.state().schemas());
            interrupted(() -> ledger.operations().metrics());
            interrupted(() -> ledger.operations().backup(backup).join());
        } finally {
            interrupted(() -> {
                ledger.close();
                return null;
            });
        }
        RocksDbStorage restored = RocksDbStorage.at(scratch.resolve("restored"));
        interrupted(() -> {
            LedgerStores.restore(backup, restored, genesis, new BftEngine());
            return null;
        });
        assertThat(interrupted(() -> LedgerStores.verify(restored, genesis, true))
                        .findings())
                .isEmpty();
        interrupted(() -> node(genesis, identity, restored).open()).close();
    }

    private static LedgerBuilder node(Genesis genesis, Identity identity, RocksDbStorage storage) {
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(storage)
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine());
    }
}
