package org.tallystick.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RevertedException;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Receipt;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.ReleasedSchemas;

/** The guest book on a node inside an application, as the guide shows it. */
class GuestbookLedgerTest {
    @TempDir
    private Path directory;

    @Test
    @Timeout(60)
    @Tag("slow")
    void entriesAreWrittenReadAndProven() throws Exception {
        Identity identity = Identity.openOrCreate(directory.resolve("keys"), "a passphrase".toCharArray());
        Genesis genesis = Genesis.builder("guests", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                .validator(identity.validator("first"))
                .contract(ContractRefs.of(new Guestbook()))
                .build();
        try (Ledger ledger = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(new BftEngine())
                .contract(new Guestbook())
                .open()) {
            AccountClient alice = ledger.account(PrivateKey.generate(new SecureRandom()));
            CallResult<Long> written = alice.call(new Guestbook.Write("Hello")).get();
            long number = written.value();
            List<Guestbook.Entry> entries = ledger.query(new Guestbook.Read(0)).get();
            assertThat(number).isEqualTo(1);
            assertThat(entries).containsExactly(new Guestbook.Entry(alice.id(), "Hello"));

            var again = alice.callForOutcome(new Guestbook.Write("Again")).get();
            assertThatExceptionOfType(RevertedException.class)
                    .isThrownBy(again::resultOrThrow)
                    .satisfies(thrown -> assertThat(thrown.reason()).contains(new Guestbook.AlreadyWritten(1)));
            Receipt receipt = written.receipt();
            Proof call = ledger.prove(ProofRequest.transaction(receipt.transactionId()))
                    .get()
                    .resultOrThrow();
            Proof answer = ledger.prove(new Guestbook.Read(0)).get().resultOrThrow();
            LightClient client = ledger.trust().lightClient(new BftEngine()::finalityVerifier);
            assertThat(((VerificationResult.Verified) client.verify(call)).call(new Guestbook()))
                    .contains(new Guestbook.Write("Hello"));
            var verified = (VerificationResult.Verified) client.verify(answer);
            assertThat(verified.answer(new Guestbook(), new Guestbook.Read(0))).isEqualTo(entries);
        }
    }

    @Test
    void theSchemaOfAReleasedVersionStays() {
        Path schemas = directory;
        assertThatThrownBy(() -> ReleasedSchemas.check(new Guestbook(), schemas))
                .hasMessageContaining("written");
    }
}
