package org.tallystick.examples.quickstart;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A node assembled from its components; it is the only validator of its ledger. */
public class BuilderExample {
    public static void main(String[] args) throws Exception {
        char[] passphrase = "a passphrase".toCharArray();
        Identity identity = Identity.openOrCreate(Path.of("example.keys"), passphrase);
        PrivateKey account = KeyFile.openOrCreate(Path.of("account.keys"), "account", passphrase);
        PrivateKey recovery = KeyFile.openOrCreate(Path.of("recovery.keys"), "recovery", passphrase);
        Governor governor = new Governor("first", AccountCodec.idOf(account.publicKey()), recovery.publicKey());
        Genesis genesis = Genesis.builder("example", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                .validator(identity.validator("first"))
                .governance(Governance.byMajority(List.of(governor)))
                .closedNetwork()
                .protocol(3)
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
        try (Ledger ledger = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .gatekeeper(node -> node.account(account))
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
