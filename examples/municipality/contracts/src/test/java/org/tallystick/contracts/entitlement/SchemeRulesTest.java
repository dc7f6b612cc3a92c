package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.Due;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.Correct;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.RevokeLetter;
import org.tallystick.contracts.entitlement.RightRecords.TooSmall;
import org.tallystick.contracts.entitlement.SchemeRecords.ImpossibleTerms;
import org.tallystick.contracts.entitlement.SchemeRecords.OutsideTerm;
import org.tallystick.contracts.entitlement.SchemeRecords.Pause;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.Spendable;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.contracts.entitlement.SchemeRecords.TermsFixed;
import org.tallystick.contracts.entitlement.SchemeRecords.WrongState;
import org.tallystick.model.Amount;

class SchemeRulesTest extends EntitlementFixture {
    private SetScheme changed(Instant until, long budget, long each) {
        return new SetScheme(SCHEME, new Terms(terms.from(), until, Amount.of(budget), Amount.of(each), terms.rules()));
    }

    @Test
    void nothingIsPaidOutsideTheTermOrWhileTheSchemeIsPaused() throws Exception {
        assertReverts(new TooSmall(cents(2)), () -> pay(1));
        harness.call(clerk, new Pause(SCHEME));
        order(changed(terms.until(), 200_000, 30_000)); // an order that was prepared earlier does not end the pause
        assertReverts(new WrongState(State.PAUSED), () -> pay(5));
        order(new SetState(SCHEME, State.ACTIVE));
        pay(5);
        harness.advance(Duration.ofDays(300));
        assertReverts(new OutsideTerm(terms.from(), terms.until()), () -> pay(5));
    }

    @Test
    void aClosedSchemeStaysClosedAndIssuesNothing() throws Exception {
        order(new SetState(SCHEME, State.CLOSED));
        WrongState closed = new WrongState(State.CLOSED);
        assertReverts(closed, () -> beneficiary("late", SCHEME, cents(100)));
        assertReverts(closed, () -> coupon("late", 100));
        assertReverts(closed, () -> order(new SetState(SCHEME, State.ACTIVE)));
        assertReverts(closed, () -> order(new SetScheme(SCHEME, terms)));
        assertReverts(closed, () -> harness.call(clerk, new Pause(SCHEME)));
    }

    @Test
    void budgetMaximumAndEndGrowButNothingIsTakenAway() throws Exception {
        Instant later = terms.until().plus(Duration.ofDays(30));
        order(changed(later, 40_000, 40_000));
        order(new Correct(child, cents(40_000), Ground.OBJECTION));
        assertReverts(new TermsFixed(), () -> order(changed(later, 39_999, 40_000)));
        assertReverts(new TermsFixed(), () -> order(changed(later, 40_000, 39_999)));
        assertReverts(new TermsFixed(), () -> order(changed(terms.until(), 40_000, 40_000)));
        harness.advance(Duration.ofDays(329));
        pay(40_000);
    }

    @Test
    void thePriceOfAUseIsFixedByTheFirstGrant() throws Exception {
        Scheme pool = new Scheme("delft/pool");
        order(new SetScheme(pool, termsWith(Rules.uses(400))));
        order(new SetScheme(pool, termsWith(Rules.uses(450))));
        beneficiary("swimmer", pool, Quantity.uses(3));
        assertReverts(new TermsFixed(), () -> order(new SetScheme(pool, termsWith(Rules.uses(1_000)))));
    }

    @Test
    void termsHaveBounds() {
        Rules backwards = Rules.money().withPauses(Duration.ofSeconds(-1), Duration.ZERO);
        for (SetScheme impossible : List.of(
                changed(terms.from(), 100_000, 30_000),
                changed(Instant.ofEpochMilli(Long.MAX_VALUE), 100_000, 30_000),
                changed(terms.until(), Long.MAX_VALUE, 30_000),
                new SetScheme(SCHEME, termsWith(Rules.uses(0))),
                new SetScheme(SCHEME, termsWith(backwards)))) {
            assertReverts(new ImpossibleTerms(), () -> order(impossible));
        }
    }

    @Test
    void deadlinesAreSuspendedDuringAPauseAndExpiredAmountsAreNotCounted() throws Exception {
        PaymentId paid = pay(200);
        PaymentId reserved = reserve(100);
        AccessContract.Halt halt =
                new AccessContract.Halt("", "fraud", harness.now().plus(Duration.ofDays(10)));
        harness.call(
                GovernanceContract.ACCOUNT, new AccessContract.Stop(new AccessContract.Veto("entitlement", ""), halt));
        assertThat(reasonOf(() -> pay(100))).isInstanceOf(AccessContract.Stopped.class);
        harness.call(shop, new Refund(paid, cents(200)));
        harness.call(clerk, new RevokeLetter(child, Parent.SECOND));
        harness.advance(Duration.ofDays(23));
        assertThat(harness.query(new Due(harness.now()))).isEmpty();
        harness.advance(Duration.ofDays(1));
        assertThat(harness.query(new Due(harness.now()))).containsExactly(new Confirm(reserved));
        assertThat(harness.runDue()).isOne();
        assertThat(harness.query(new Due(harness.now()))).isEmpty();

        order(changed(terms.until().plus(Duration.ofDays(1)), 100_000, 30_000));
        harness.advance(Duration.ofDays(286));
        pay(900);
        assertThat(harness.query(new Spendable(SCHEME, harness.now())).cents()).isEqualTo(Amount.of(29_000));
        harness.advance(Duration.ofDays(1));
        assertThat(harness.query(new Spendable(SCHEME, harness.now())).cents()).isEqualTo(Amount.ZERO);
    }
}
