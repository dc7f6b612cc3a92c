package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.Refresh;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.Change.SetDelay;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * The cases with knowledge that a node has proven. Writes them to {@code target/cases.json}: after a change of the cases, copy
 * that to {@code src/test/resources}.
 */
class CertificateLedgerIT {
    private final Identity identity = Identity.of(key("node"), Optional.of(key("validator")));
    private final PrivateKey governor = key("governor");
    private final InMemoryStorage storage = new InMemoryStorage();
    private final Genesis genesis = Genesis.builder("papers", BftEngine.NAME, Delft.day(-1))
            .validator(identity.validator("delft"))
            .governance(new Governance(
                    List.of(new Governor(
                            "delft",
                            AccountCodec.idOf(governor.publicKey()),
                            key("recovery").publicKey())),
                    1,
                    1,
                    0))
            .contract(AccessContract.ID, AccessContract.VERSION)
            .contract(ContractRefs.of(new Certificates()))
            .build();

    @Test
    void everyCaseGetsItsVerdictFromAProofAndTheGenesis() throws Exception {
        CheckCases cases = new CheckCases(GenesisCodec.chainId(genesis));
        Bytes older = decideAndProve(Delft.START, CheckCases.setupCalls());
        Bytes file = decideAndProve(Delft.day(40), cases.later());
        CertificateRegistrySnapshot knowledge = CertificateRegistrySnapshot.verify(
                LightClient.of(genesis, new BftEngine()::finalityVerifier).acceptingOneSigner(), file);

        List<CheckCase> all = cases.all();
        all.forEach(each -> each.assertHolds(knowledge));

        Files.writeString(
                Path.of("target/cases.json"),
                JsonText.print(JsonText.object(
                        "about",
                                "Written by CertificateLedgerIT. Every checker must give these verdicts; see docs/certificate-formats.md.",
                        "genesis", GenesisCodec.encode(genesis).toHex(),
                        "olderKnowledge", older.toHex(),
                        "knowledge", file.toHex(),
                        "height", knowledge.height(),
                        "asOf", knowledge.asOf().toString(),
                        "cases",
                                all.stream().map(each -> each.toJson(knowledge)).toList())));
    }

    /** Validator changes start a new epoch. So does any configuration change, which avoids the need for a second node. */
    @Test
    void aLongerBranchOfAnEpochThatHasEndedIsNoUpdateAndACheckpointEndsIt() throws Exception {
        decideAndProve(Delft.START, CheckCases.setupCalls());
        decideAndProve(Delft.day(1), new SetDelay(1));
        Bytes honest = decideAndProve(Delft.day(2), new Refresh());
        CertificateRegistrySnapshot known = CertificateRegistrySnapshot.verify(newClient(), honest);

        InMemoryStorage branch = new InMemoryStorage();
        Bytes longer = decideAndProve(branch, Delft.day(3), CheckCases.setupCalls());
        for (int day = 4;
                CertificateRegistrySnapshot.verify(newClient(), longer).height() <= known.height();
                day++) {
            longer = decideAndProve(branch, Delft.day(day), new Define(Delft.extract("issuer " + day)));
        }
        Bytes forged = longer;

        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> known.updatedBy(newClient(), forged));
        assertThat(known.updatedBy(newClient(), honest)).isSameAs(known);

        CertificateRegistrySnapshot misled = CertificateRegistrySnapshot.verify(newClient(), forged);
        LightClient told =
                newClient().movedTo(((VerificationResult.Verified) newClient().verify(honest)).checkpoint());
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> misled.updatedBy(told, forged));
        CertificateRegistrySnapshot cured = misled.updatedBy(told, honest);
        assertThat(cured.catalogue()).isEqualTo(known.catalogue());
        assertThat(cured.height()).isEqualTo(known.height());
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> cured.updatedBy(newClient(), forged));
        assertThat(known.updatedBy(told, honest)).isSameAs(known);
    }

    /** A client that has verified nothing yet, as after a restart, so that only the snapshot can reject another branch. */
    private LightClient newClient() {
        return LightClient.of(genesis, new BftEngine()::finalityVerifier).acceptingOneSigner();
    }

    @Test
    void aCheckpointOfAnEarlierEpochWithdrawsNoUpdateThatLacksThatEpoch() throws Exception {
        Bytes first = decideAndProve(Delft.START, CheckCases.setupCalls());
        decideAndProve(Delft.day(1), new SetDelay(1));
        Bytes second = decideAndProve(Delft.day(2), new Refresh());
        Proof third = Proof.read(decideAndProve(Delft.day(3), new Refresh()));
        Bytes withoutSteps =
                new Proof(List.of(), third.attested(), third.certificate(), third.ancestor(), third.claims()).toBytes();
        LightClient client =
                LightClient.of(genesis, new BftEngine()::finalityVerifier).acceptingOneSigner();
        CertificateRegistrySnapshot known =
                CertificateRegistrySnapshot.verify(client, second).updatedBy(client, withoutSteps);
        assertThat(known.height()).isEqualTo(third.subject().height());

        LightClient told = client.movedTo(((VerificationResult.Verified) client.verify(first)).checkpoint());

        assertThat(known.updatedBy(told, second)).isSameAs(known);
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> known.updatedBy(told, first));
    }

    @Test
    void aTrustFileAdmitsNoSnapshotFromBeforeItsEpoch() throws Exception {
        Bytes first = decideAndProve(Delft.START, CheckCases.setupCalls());
        Bytes former = decideAndProve(Delft.day(1), new Refresh());
        decideAndProve(Delft.day(2), new SetDelay(1));
        Bytes current = decideAndProve(Delft.day(3), new Refresh());
        CertificateRegistrySnapshot known = CertificateRegistrySnapshot.verify(newClient(), first);
        TrustFile trust = new TrustFile(
                genesis, ((VerificationResult.Verified) newClient().verify(current)).checkpoint());
        LightClient client = trust.lightClient(new BftEngine()::finalityVerifier);

        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> CertificateRegistrySnapshot.verify(client, former))
                .withMessageContaining("earlier epoch");
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> known.updatedBy(client, former));
        assertThat(known.updatedBy(client, current).height())
                .isEqualTo(trust.checkpoint().height());
    }

    private Bytes decideAndProve(Instant now, Call<?>... calls) {
        return decideAndProve(storage, now, calls);
    }

    private Bytes decideAndProve(InMemoryStorage blocks, Instant now, Call<?>... calls) {
        try (Ledger ledger = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(blocks)
                .transport(new NoTransport())
                .engine(new BftEngine())
                .contract(new Certificates())
                .clock(Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), now)))
                .open()) {
            ledger.ready().join();
            AccountClient account = ledger.account(governor);
            account.callForOutcome(
                            new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                    .join()
                    .resultOrThrow();
            if (calls[0] instanceof SetDelay) {
                // The new epoch starts a few blocks later and would invalidate any earlier proposal.
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> ledger.config().epoch() == 1);
            }
            return ledger.prove(new Everything()).join().resultOrThrow().toBytes();
        }
    }

    private static PrivateKey key(String name) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(name)).toArray());
    }
}
