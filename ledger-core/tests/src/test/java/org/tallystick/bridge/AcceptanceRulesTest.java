package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract.AlreadyAccepted;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.bridge.BridgeContract.ProveSchema;
import org.tallystick.bridge.BridgeContract.UnknownForm;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.fixtures.post.Archive;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ForeignLedger;
import org.tallystick.testkit.SchemaWording;

class AcceptanceRulesTest extends BridgeFixture {
    /** Another contract with the outbox's event. */
    static final class Imitation extends RecordContract {
        record Sent(Hash destination, long number) implements Event {}

        Imitation() {
            super("imitation", 1);
        }
    }

    /** An outbox whose event has the same name and size, and another meaning. */
    static final class OtherOutbox extends RecordContract {
        record Sent(Hash destination, long refund) implements Event {}

        OtherOutbox() {
            super("outbox", 1);
        }
    }

    private long keep(Proven<?> letter, long number, String emitter) throws ContractRevert {
        Archive.Copy.Sent copy = new Archive.Copy.Sent(ContractTestHarness.CHAIN, number);
        return harness.call(
                relay, new Archive.Keep(new Proven<>(letter.ledger(), copy, letter.index(), letter.proof()), emitter));
    }

    @Test
    void eachContractAcceptsAnEventOnce() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(letter(7));

        receive(letter);
        assertThat(harness.receipt().events()).extracting(ContractEvent::name).containsExactly("Received");
        assertThat(keep(letter, 7, "outbox")).isEqualTo(7);

        assertReverts(new AlreadyAccepted(), () -> receive(letter));
        assertReverts(new AlreadyAccepted(), () -> keep(letter, 7, "outbox"));
        assertThat(harness.query(new Letterbox.CountOf(7))).isOne();
        assertThat(harness.query(new Letterbox.Sender())).contains(delft.chainId());
    }

    @Test
    void neitherAnotherProofNorAnotherRegistrationMakesAnEventNew() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(letter(7));
        receive(letter);
        delft.changeValidators();
        delft.addBlock();

        assertReverts(new AlreadyAccepted(), () -> receive(delft.proveAgain(letter)));
        delft.register();
        assertReverts(new AlreadyAccepted(), () -> receive(delft.proveAgain(letter)));
    }

    @Test
    void equalEventsOfOneReceiptCountOneByOne() throws Exception {
        List<Proven<Outbox.Sent>> letters = delft.emitTogether(List.of(letter(7), letter(7)));
        receive(letters.get(1));
        receive(letters.get(0));

        for (int index : new int[] {-1, 2, 256, Integer.MIN_VALUE}) {
            Proven<Outbox.Sent> outside =
                    new Proven<>("delft", letter(7), index, letters.get(0).proof());
            assertRejected(Fault.OTHER_CLAIM, () -> receive(outside));
        }
        assertThat(harness.query(new Letterbox.CountOf(7))).isEqualTo(2);
    }

    @Test
    void aCallThatRevertsOrAnotherAccountsAcceptUsesNothingUp() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(letter(-1));
        assertReverts(new Letterbox.Unwelcome(), () -> receive(letter));
        Hash form = BridgeContract.formOf(letter.eventType());
        harness.call(relay, new BridgeContract.Accept("delft", "outbox", form, letter.eventData(), 0, letter.proof()));

        harness.call(relay, new Letterbox.Relent());
        receive(letter);

        assertThat(harness.query(new Letterbox.CountOf(-1))).isOne();
    }

    @Test
    void theEventMustBeTheReceiptsOwn() throws Exception {
        Bytes ofSeven = delft.emit(letter(7)).proof();
        Bytes ofDraft =
                delft.emit(new Outbox.Drafted(ContractTestHarness.CHAIN, 8)).proof();

        assertRejected(Fault.OTHER_CLAIM, () -> receive(new Proven<>("delft", letter(8), 0, ofSeven)));
        assertRejected(Fault.OTHER_CLAIM, () -> receive(new Proven<>("delft", letter(8), 0, ofDraft)));
    }

    @Test
    void theEventOfAnotherContractOrLedgerDoesNotCount() throws Exception {
        ForeignLedger gouda = ForeignLedger.of(harness, relay, "gouda", new Outbox(), new Imitation());
        Proven<Outbox.Sent> ofGouda = gouda.emit(letter(7));
        Proven<?> imitated = gouda.emit(new Imitation.Sent(ContractTestHarness.CHAIN, 7));

        assertReverts(new BridgeContract.OtherOrigin(), () -> receive(ofGouda));
        assertRejected(Fault.OTHER_LEDGER, () -> receive(new Proven<>("delft", letter(7), 0, ofGouda.proof())));
        assertRejected(Fault.OTHER_CLAIM, () -> keep(imitated, 7, "outbox"));
        assertReverts(
                new BridgeContract.UnknownLedger("leiden"),
                () -> keep(new Proven<>("leiden", letter(7), 0, ofGouda.proof()), 7, "outbox"));
        assertThat(keep(imitated, 7, "imitation")).isEqualTo(7);
    }

    @Test
    void anEventForAnotherDestinationDoesNotCount() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(new Outbox.Sent(Hash.ZERO, 7));

        assertReverts(new BridgeContract.OtherDestination(), () -> receive(letter));
    }

    @Test
    void theSameBytesInAnotherFormDoNotCount() throws Exception {
        ForeignLedger gouda = ForeignLedger.of(harness, relay, "gouda", new OtherOutbox());
        Proven<?> refund = gouda.emit(new OtherOutbox.Sent(ContractTestHarness.CHAIN, 7));

        assertReverts(new UnknownForm("gouda", "outbox"), () -> keep(refund, 7, "outbox"));
    }

    @Test
    void aSchemaCountsOnlyForItsOwnContractVersionAndRegistration() throws Exception {
        ProveSchema schema = delft.fork().proveSchema(new Imitation());
        assertRejected(
                Fault.OTHER_CLAIM, () -> harness.call(relay, new ProveSchema("delft", "outbox", 2, schema.parts())));
        assertRejected(
                Fault.OTHER_CLAIM, () -> harness.call(relay, new ProveSchema("delft", "imitation", 2, schema.parts())));
        assertRejected(
                Fault.OTHER_CLAIM, () -> harness.call(relay, new ProveSchema("delft", "No", -1, schema.parts())));
        Hash form =
                BridgeContract.formOf(new Imitation().codec().schema().events().get(0));
        BridgeContract.HasForm hasForm = new BridgeContract.HasForm("delft", "imitation", form);

        harness.call(relay, schema);
        assertThat(harness.query(hasForm)).isTrue();
        delft.register();
        assertThat(harness.query(hasForm)).isFalse();
    }

    @Test
    void aForgedReceiptCertificateOrSchemaIsRejected() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(letter(7));
        Proof real = Proof.read(letter.proof());
        Receipt receipt = ((Claim.Ended) real.claims().get(0)).receipt();
        Receipt renamed =
                new Receipt(Hash.ZERO, receipt.height(), 0, receipt.outcome(), 0, receipt.events(), receipt.salt());
        Bytes unsigned = Bytes.wrap(new byte[real.certificate().size()]);

        assertRejected(
                Fault.INVALID,
                () -> receive(withProof(letter, file(real, real.certificate(), new Claim.Ended(renamed, List.of())))));
        assertRejected(
                Fault.INVALID,
                () -> receive(
                        withProof(letter, file(real, unsigned, real.claims().get(0)))));
        assertRejected(Fault.UNREADABLE, () -> receive(withProof(letter, Bytes.EMPTY)));

        Proof schema = Proof.read(delft.proveSchema(new Imitation()).parts().get(0));
        Bytes forged = file(schema, unsigned, schema.claims().get(0));
        assertRejected(
                Fault.INVALID, () -> harness.call(relay, ProveSchema.of("delft", new Imitation().id(), 1, forged)));
    }

    @Test
    void aProofHasExactlyOneClaim() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(letter(7));
        Proof real = Proof.read(letter.proof());
        Claim claim = real.claims().get(0);

        assertRejected(Fault.OTHER_CLAIM, () -> receive(withProof(letter, file(real, real.certificate()))));
        assertRejected(
                Fault.OTHER_CLAIM, () -> receive(withProof(letter, file(real, real.certificate(), claim, claim))));
    }

    private static Bytes file(Proof real, Bytes certificate, Claim... claims) {
        return new Proof(List.of(), real.attested(), certificate, Optional.empty(), List.of(claims)).toBytes();
    }

    @Test
    void everySignatureIsCharged() throws Exception {
        receive(delft.emit(letter(1)));
        long withOneCertificate = harness.receipt().resourcesUsed();
        delft.changeValidators();
        receive(delft.emit(letter(2)));

        assertThat(withOneCertificate).isBetween(4 * 500L, 3_000L);
        assertThat(harness.receipt().resourcesUsed()).isGreaterThan(withOneCertificate + 4 * 500);
    }

    @Test
    void theStopButtonOfTheBridgeStopsEveryContractsAccept() throws Exception {
        Proven<Outbox.Sent> letter = delft.emit(letter(7));
        AccessContract.Veto veto = new AccessContract.Veto("bridge", "");
        harness.decide(new AccessContract.Stop(
                veto, new AccessContract.Halt("", "fork", harness.now().plus(Duration.ofDays(1)))));

        assertThatThrownBy(() -> receive(letter)).hasFieldOrPropertyWithValue("code", "Stopped");
        assertThatThrownBy(() -> update(delft)).hasFieldOrPropertyWithValue("code", "Stopped");
        harness.decide(new AccessContract.Resume(veto));
        receive(letter);
    }

    @Test
    void peopleCanReadAllOfIt() {
        SchemaWording.check(new BridgeContract(), "en", "nl");
    }
}
