package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** The kit's client at the gateway of a ledger with fees. */
@Tag("slow")
class ClientFeesTest {
    private static final Amount FIRST_BALANCE = Amount.of(1_000_000);

    @Test
    void anAccountPaysForItsTransactions(@TempDir Path directory) {
        PrivateKey key = PrivateKey.fromSeed(new byte[32]);
        AccountId account = AccountCodec.idOf(key.publicKey());
        Identity identity = Identity.of(
                PrivateKey.generate(new SecureRandom()), Optional.of(PrivateKey.generate(new SecureRandom())));
        Economy economy = Economy.of("TLY", Map.of(account, FIRST_BALANCE));
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).reader(account);
        try (Ledger ledger = new LedgerBuilder()
                .genesis(Genesis.builder("open", BftEngine.NAME, Instant.EPOCH)
                        .validator(identity.validator("assen"))
                        .economy(economy)
                        .build())
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine())
                .service(gateway)
                .open()) {
            ledger.ready().join();
            int port = gateway.uri().getPort();
            var client = new ApplicationClient(gateway.uri(), ledger.chainId(), key, Clock.systemUTC());
            ContractCodec token = ledger.state().codec(TokenContract.Issue.class);

            assertThat(client.transact(token, new TokenContract.Issue("EUR", account, Amount.of(1))))
                    .isPresent();
            assertThat(client.transact(token, new TokenContract.Issue("USD", account, Amount.of(1))))
                    .isPresent();

            gateway.close();
            try (HttpGateway restarted = HttpGateway.listen("127.0.0.1", port).reader(account)) {
                restarted.start(ledger);
                assertThat(client.transact(token, new TokenContract.Issue("GBP", account, Amount.of(1))))
                        .as("with a token for the new instance")
                        .isPresent();
            }

            assertThat(ledger.query(new TokenContract.BalanceOf(FeesContract.asset(economy), account))
                            .join())
                    .isLessThan(FIRST_BALANCE);
        }
    }
}
