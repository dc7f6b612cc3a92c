package org.tallystick.benchmarks.start;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Validator;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * A minimal application that embeds a single validator, and creates its keys, genesis and store on first start. Reports when
 * the node is ready, and exits when its input closes.
 */
final class ReadyNode {
    private static final char[] PASSPHRASE = "only a measurement".toCharArray();

    private ReadyNode() {}

    /** The only argument is the directory to run in. */
    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        Path genesis = directory.resolve("genesis.json");
        Identity identity = Identity.openOrCreate(directory.resolve("keys.p12"), PASSPHRASE.clone());
        if (!Files.exists(genesis)) {
            GenesisFile.save(genesis, genesis(identity));
        }
        try (Ledger ledger = new LedgerBuilder()
                .genesis(GenesisFile.load(genesis))
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(NettyTransport.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .engine(new BftEngine())
                .open()) {
            while (ledger.health().state() != Health.State.RUNNING) {
                TimeUnit.MILLISECONDS.sleep(1);
            }
            System.out.println(StartCommand.READY);
            while (System.in.read() >= 0) {
                Thread.onSpinWait(); // input is ignored
            }
        }
    }

    private static Genesis genesis(Identity identity) {
        PrivateKey votes = identity.validatorKey().orElseThrow();
        return Genesis.builder("start", BftEngine.NAME, Instant.ofEpochSecond(1_700_000_000))
                .validator(new Validator("only", votes.publicKey(), identity.nodeId()))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
    }
}
