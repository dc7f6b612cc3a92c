package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract.BadCheckpoint;
import org.tallystick.bridge.BridgeContract.BadTrustingPeriod;
import org.tallystick.bridge.BridgeContract.Freeze;
import org.tallystick.bridge.BridgeContract.OfferCheckpoint;
import org.tallystick.bridge.BridgeContract.Register;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.testkit.ContractTestHarness;

class RegistrationRulesTest extends BridgeFixture {
    private static final Duration DAY = Duration.ofDays(1);

    private Hash offer(Checkpoint checkpoint) throws ContractRevert {
        return harness.call(relay, new OfferCheckpoint(checkpoint.toBytes()));
    }

    @Test
    void onlyTheGovernorsBeginAndEndTrust() throws Exception {
        Register register = new Register("delft", offer(delft.checkpoint()), harness.now(), DAY);
        assertReverts(new BridgeContract.NotGovernors(), () -> harness.call(relay, register));
        assertReverts(new BridgeContract.NotGovernors(), () -> harness.call(relay, new Freeze("delft")));

        harness.decide(new Freeze("delft"));
        assertReverts(new BridgeContract.ClientFrozen("delft"), () -> receive(delft.emit(letter(1))));
        harness.decide(register);

        assertThat(client().frozen()).isFalse();
        assertThat(client().trustedUntil()).isEqualTo(register.asOf().plus(DAY));
    }

    @Test
    void aLedgerHasOneClientSoNoSecondNameEscapesAFreeze() throws Exception {
        Hash id = offer(delft.checkpoint());

        assertReverts(
                new BridgeContract.RegisteredAs("delft"),
                () -> harness.decide(new Register("alias", id, harness.now(), DAY)));
    }

    @Test
    void aCheckpointMustBeOfferedReadableAndOfAnotherLedger() {
        Checkpoint own = new Checkpoint(
                ContractTestHarness.CHAIN, 0, Hash.ZERO, delft.checkpoint().config());

        assertReverts(new BadCheckpoint(), () -> offer(own));
        assertReverts(new BadCheckpoint(), () -> harness.call(relay, new OfferCheckpoint(Bytes.utf8("trust me"))));
        assertReverts(new BadCheckpoint(), () -> harness.decide(new Register("delft", Hash.ZERO, harness.now(), DAY)));
    }

    @Test
    void anEngineWithoutLightClientsFollowsNoLedger() {
        ContractTestHarness plain = new ContractTestHarness(new BridgeContract());

        assertReverts(
                new BadCheckpoint(),
                () -> plain.call(relay, new OfferCheckpoint(delft.checkpoint().toBytes())));
    }

    @Test
    void theTrustingPeriodIsRunningAndBounded() throws Exception {
        Hash id = offer(delft.checkpoint());
        Instant now = harness.now();

        assertBadPeriod(new Register("delft", id, now, Duration.ZERO));
        assertBadPeriod(new Register("delft", id, now, Duration.ofDays(367)));
        assertBadPeriod(new Register("delft", id, now.plus(DAY), DAY));
        assertBadPeriod(new Register("delft", id, now.minus(DAY), DAY));
    }

    @Test
    void theGovernorsCannotExtendThePeriodOfALedgerWithStake() throws Exception {
        Instant since = harness.now().minusSeconds(3_600);
        Hash id = offer(delft.checkpoint().trustedFor(since, DAY));
        Hash expired = offer(delft.checkpoint().trustedFor(since.minus(DAY), DAY));

        assertBadPeriod(new Register("delft", id, harness.now(), DAY.plus(DAY)));
        assertBadPeriod(new Register("delft", expired, harness.now(), DAY));
        harness.decide(new Register("delft", id, harness.now(), DAY));
        assertThat(client().trustedUntil()).isEqualTo(since.plus(DAY));
    }

    private void assertBadPeriod(Register register) {
        assertReverts(new BadTrustingPeriod(), () -> harness.decide(register));
    }
}
