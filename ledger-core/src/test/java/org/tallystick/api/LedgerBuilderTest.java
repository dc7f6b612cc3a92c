package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.store.InMemoryStorage;

class LedgerBuilderTest {
    private static final Instant NOW = Instant.parse("2040-02-29T12:00:00Z");

    @Test
    void blocksHaveTheTimeOfTheClockGiven() throws Exception {
        PrivateKey key = PrivateKey.generate(new SecureRandom());
        PrivateKey votes = PrivateKey.generate(new SecureRandom());
        Genesis genesis = Genesis.builder("clock", "sequencer", NOW.minusSeconds(60))
                .validator(new Validator("alone", votes.publicKey(), new NodeId(key.publicKey())))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
        try (Ledger ledger = Ledger.builder()
                .genesis(genesis)
                .identity(Identity.of(key, Optional.of(votes)))
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new SequencerEngine())
                .clock(Clock.fixed(NOW, ZoneOffset.UTC))
                .open()) {
            AccountClient account = ledger.account(key);
            account.call(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                    .get(20, TimeUnit.SECONDS)
                    .resultOrThrow();
            assertThat(ledger.head().timestamp()).isEqualTo(NOW);
            assertThat(ledger.chain()
                            .block(1)
                            .get(20, TimeUnit.SECONDS)
                            .orElseThrow()
                            .timestamp())
                    .isEqualTo(NOW);
        }
    }
}
