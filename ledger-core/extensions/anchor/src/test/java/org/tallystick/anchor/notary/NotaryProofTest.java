package org.tallystick.anchor.notary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.anchor.contract.Notary.Ownership;
import org.tallystick.anchor.notary.NotaryVerdict.Proven;
import org.tallystick.anchor.notary.NotaryVerdict.Unproven;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;

class NotaryProofTest {
    private static final Notary NOTARY = new Notary();
    private static final Signer OWNER = MockSigner.numbered(1);
    private static final Signer THIEF = MockSigner.numbered(2);
    private static final NotarizedFile LEASE = NotarizedFile.of("lease.pdf", Bytes.utf8("rent: 900"));
    private static final NotarizedFile DIARY = NotarizedFile.of("diary.txt", Bytes.utf8("dear diary"));

    private static Ledger ledger;
    private static LightClient client;
    private static NotaryProof first;

    @BeforeAll
    static void notarizeTwoFiles() {
        ledger = new SoloLedger().contract(NOTARY).open();
        client = LightClient.of(ledger.genesis(), new SequencerEngine()::finalityVerifier)
                .acceptingOneSigner();
        first = signed(OWNER, Optional.empty(), LEASE, DIARY);
    }

    @AfterAll
    static void close() {
        ledger.close();
    }

    private static AccountId account(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static void send(Call<?> call) {
        ledger.account(OWNER)
                .callForOutcome(NOTARY.id(), NOTARY.codec().encode(call))
                .join()
                .resultOrThrow();
    }

    private static void sign(Signer key, Hash root, Optional<Hash> follows) {
        Ownership ownership = NotaryProof.ownership(root, follows, ledger.now().plusSeconds(3_600));
        send(new Notary.NotarizeSigned(NOTARY.codec().sign(ledger.chainId(), ownership, account(key), key)));
    }

    private static Bytes proofOf(Notary.SignedRoot key) {
        return ledger.prove(NotaryProof.requestFor(key)).join().resultOrThrow().toBytes();
    }

    private static NotaryProof signed(Signer key, Optional<Hash> follows, NotarizedFile... files) {
        NotaryProof prepared = NotaryProof.prepare(List.of(files), Optional.of(account(key)));
        sign(key, prepared.root(), follows);
        return prepared.withLedgerProof(proofOf(prepared.key()));
    }

    private static Proven proven(NotaryProof proof) {
        return (Proven) NotaryProof.verify(proof.toBytes(), client);
    }

    private static Reason whyNot(NotaryProof proof) {
        return ((Unproven) NotaryProof.verify(proof.toBytes(), client)).reason();
    }

    @Test
    void itProvesItsFilesUnderAnyNameAndNoOthers() {
        Proven proven = proven(first);

        assertThat(proven.key().signer()).contains(account(OWNER));
        assertThat(proven.find(LEASE)).contains(LEASE);
        assertThat(proven.find(NotarizedFile.of("copy.pdf", Bytes.utf8("rent: 900"))))
                .contains(LEASE);
        assertThat(proven.find(NotarizedFile.of("lease.pdf", Bytes.utf8("rent: 990"))))
                .isEmpty();
    }

    @Test
    void aProofWithoutASignerWorksAlike() {
        NotaryProof prepared = NotaryProof.prepare(List.of(LEASE), Optional.empty());
        send(new Notary.Notarize(prepared.root()));

        Proven proven = proven(prepared.withLedgerProof(proofOf(prepared.key())));

        assertThat(proven.key().signer()).isEmpty();
        assertThat(proven.files()).containsExactly(LEASE);
    }

    @Test
    void theSameFileGivesAnotherRootEachTime() {
        assertThat(NotaryProof.prepare(List.of(LEASE), Optional.empty()).root())
                .isNotEqualTo(
                        NotaryProof.prepare(List.of(LEASE), Optional.empty()).root());
    }

    @Test
    void aProofForOneFileHasNothingOfTheOther() {
        NotaryProof cut = first.only(List.of(LEASE));

        assertThat(proven(cut).files()).containsExactly(LEASE);
        assertThat(cut.toBytes().toHex())
                .doesNotContain(DIARY.digest().toHex(), Bytes.utf8(DIARY.name()).toHex());
        assertThatIllegalArgumentException().isThrownBy(() -> cut.only(List.of(DIARY)));
        assertThatIllegalArgumentException().isThrownBy(() -> cut.only(List.of()));
    }

    @Test
    void aLaterVersionFollowsOnlyTheEntryThatItNames() {
        Proven second = proven(signed(OWNER, Optional.of(first.root()), LEASE));

        assertThat(second.entry().version()).isEqualTo(2);
        assertThat(second.follows(proven(first))).isTrue();
        assertThat(proven(first).follows(second)).isFalse();
    }

    @Test
    void aThiefWhoSignsTheSameRootCanShowNoFileUnderItAndIsNoLaterVersion() throws MalformedException {
        sign(THIEF, first.root(), Optional.empty());
        byte[] file = first.toBytes().toArray();
        account(THIEF).hash().copyTo(file, "tallystick/notar".length() + 1);
        Bytes ofThief = proofOf(new Notary.SignedRoot(first.root(), Optional.of(account(THIEF))));

        assertThat(whyNot(NotaryProof.read(Bytes.wrap(file)).withLedgerProof(ofThief)))
                .isEqualTo(Reason.BAD_CLAIM);
        assertThat(proven(signed(THIEF, Optional.of(first.root()), LEASE)).follows(proven(first)))
                .isFalse();
    }

    @Test
    void filesThatWereNeverRecordedAreNotProvenByAnyProofOfTheLedger() {
        NotaryProof never = NotaryProof.prepare(List.of(LEASE), Optional.empty());

        assertThat(whyNot(never)).isEqualTo(Reason.UNREADABLE);
        assertThat(whyNot(never.withLedgerProof(proofOf(never.key())))).isEqualTo(Reason.BAD_CLAIM);
        assertThat(whyNot(never.withLedgerProof(first.ledgerProof()))).isEqualTo(Reason.BAD_CLAIM);
    }

    @Test
    void noChangedShortenedOrLengthenedFileProvesAnything() {
        Bytes file = first.only(List.of(LEASE)).toBytes();
        for (int index = 0; index < file.size(); index++) {
            byte[] changed = file.toArray();
            changed[index] ^= 1;
            assertThat(NotaryProof.verify(Bytes.wrap(changed), client)).isInstanceOf(Unproven.class);
            assertThat(NotaryProof.verify(file.slice(0, index), client)).isInstanceOf(Unproven.class);
        }
        assertThat(NotaryProof.verify(Bytes.fromHex(file.toHex() + "00"), client))
                .isInstanceOf(Unproven.class);
    }

    @Test
    void aRootCoversABoundedNumberOfFiles() {
        List<NotarizedFile> tooMany = Collections.nCopies(NotaryProof.MAX_FILES + 1, LEASE);

        assertThatIllegalArgumentException().isThrownBy(() -> NotaryProof.prepare(List.of(), Optional.empty()));
        assertThatIllegalArgumentException().isThrownBy(() -> NotaryProof.prepare(tooMany, Optional.empty()));
    }
}
