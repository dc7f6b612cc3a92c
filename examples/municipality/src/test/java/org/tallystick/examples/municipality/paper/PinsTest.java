package org.tallystick.examples.municipality.paper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.examples.municipality.paper.Pins.PinAlreadySent;
import org.tallystick.examples.municipality.paper.Pins.PinId;
import org.tallystick.examples.municipality.paper.Pins.PinLocked;
import org.tallystick.examples.municipality.paper.Pins.PinNotSent;
import org.tallystick.examples.municipality.paper.Pins.SendPin;
import org.tallystick.examples.municipality.paper.Pins.TryPin;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.SchemaWording;

class PinsTest {
    private static final PinId PIN = new PinId("delft", Hash.ZERO);

    private final ContractTestHarness harness = new ContractTestHarness(new Pins());
    private final AccountId clerk = harness.grant(harness.account("service"), Entitlement.CLERK, "delft");
    private final AccountId shop = harness.account("shop");

    @Test
    void hasItsWordsInBothLanguages() {
        SchemaWording.check(new Pins(), "en", "nl");
    }

    @Test
    void aLetterIsPrintedOnceAndBeforeAnyTry() throws ContractRevert {
        assertReverts(() -> attempt(true), new PinNotSent());
        harness.call(clerk, new SendPin(PIN));
        assertReverts(() -> harness.call(clerk, new SendPin(PIN)), new PinAlreadySent());
    }

    @Test
    void threeWrongTriesInARowLockForGood() throws ContractRevert {
        harness.call(clerk, new SendPin(PIN));
        assertThat(List.of(attempt(false), attempt(false), attempt(true))).containsExactly(2, 1, 3);
        assertThat(List.of(attempt(false), attempt(false), attempt(false))).containsExactly(2, 1, 0);
        assertReverts(() -> attempt(true), new PinLocked());
    }

    @Test
    void rightTriesInBetweenGiveAThiefNoEndlessGuesses() throws ContractRevert {
        harness.call(clerk, new SendPin(PIN));
        for (int guess = 1; guess < Pins.MAX_IN_ALL; guess++) {
            attempt(false);
            attempt(true);
        }
        assertThat(attempt(false)).isZero();
        assertReverts(() -> attempt(true), new PinLocked());
    }

    @Test
    void onlyTheTownsClerkCounts() throws ContractRevert {
        AccountId foreign = harness.grant(harness.account("other service"), Entitlement.CLERK, "gouda");
        assertThatThrownBy(() -> harness.call(foreign, new SendPin(PIN))).isInstanceOf(ContractRevert.class);
        harness.call(clerk, new SendPin(PIN));
        assertThatThrownBy(() -> harness.call(shop, new TryPin(PIN, shop, true)))
                .isInstanceOf(ContractRevert.class);
    }

    private int attempt(boolean isRight) throws ContractRevert {
        return harness.call(clerk, new TryPin(PIN, shop, isRight)).left();
    }

    private static void assertReverts(ThrowingCallable call, Reason reason) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        revert -> assertThat(revert.reason()).contains(reason));
    }
}
