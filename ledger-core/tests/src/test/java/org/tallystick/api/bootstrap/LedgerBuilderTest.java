package org.tallystick.api.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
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

    private final PrivateKey nodeKey = PrivateKey.generate(new SecureRandom());
    private final PrivateKey validatorKey = PrivateKey.generate(new SecureRandom());

    /** The only validator of a ledger, which the genesis lists with {@link #validatorKey}. */
    private LedgerBuilder loneValidator(PrivateKey keyOfIdentity) {
        Genesis genesis = Genesis.builder("builder", "sequencer", NOW.minusSeconds(60))
                .validator(new Validator("alone", validatorKey.publicKey(), new NodeId(nodeKey.publicKey())))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
        return new LedgerBuilder()
                .genesis(genesis)
                .identity(Identity.of(nodeKey, Optional.of(keyOfIdentity)))
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new SequencerEngine())
                .clock(Clock.fixed(NOW, ZoneOffset.UTC));
    }

    @Test
    void aNodeVotesWithTheAdditionalKeyThatTheLedgerLists() throws Exception {
        PrivateKey unlisted = PrivateKey.generate(new SecureRandom());
        try (Ledger ledger =
                loneValidator(unlisted).additionalValidatorKey(validatorKey).open()) {
            AccountClient account = ledger.account(nodeKey);
            account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                    .get(20, TimeUnit.SECONDS)
                    .resultOrThrow();
            assertThat(ledger.head().height()).isPositive();
        }
    }

    @Test
    void everyHealthListenerIsCalled() throws Exception {
        CompletableFuture<Health> first = new CompletableFuture<>();
        CompletableFuture<Health> second = new CompletableFuture<>();
        try (Ledger ledger = loneValidator(validatorKey)
                .onHealthChange(first::complete)
                .onHealthChange(second::complete)
                .open()) {
            ledger.ready().get(20, TimeUnit.SECONDS);
            assertThat(first.get(20, TimeUnit.SECONDS).isLive()).isTrue();
            assertThat(second.get(20, TimeUnit.SECONDS).isLive()).isTrue();
        }
    }

    @Test
    void blocksHaveTheTimeOfTheClockGiven() throws Exception {
        try (Ledger ledger = loneValidator(validatorKey).open()) {
            AccountClient account = ledger.account(nodeKey);
            account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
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
