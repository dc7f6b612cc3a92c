package org.tallystick.examples.released;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A node assembled from its components; it is the only validator of its ledger. */
public class BuilderExample {
    public static void main(String[] args) throws Exception {
        Identity identity = Identity.openOrCreate(Path.of("example.keys"), "a passphrase".toCharArray());
        Genesis genesis = Genesis.builder("example", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                .validator(identity.validator("first"))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
        try (Ledger ledger = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(RocksDbStorage.at(Path.of("example.store")))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine())
                .open()) {
            AccountClient alice = ledger.account(PrivateKey.generate(new SecureRandom()));
            Hash asset = alice.call(new TokenContract.Issue("EUR", alice.id(), Amount.of(100)))
                    .get()
                    .value();
            System.out.println("Block " + ledger.head().height() + " is final and has the new asset " + asset);
        }
    }
}
