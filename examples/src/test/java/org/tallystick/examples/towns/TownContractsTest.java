package org.tallystick.examples.towns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.towns.TwoTowns.euros;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ForeignLedger;

@Tag("slow")
class TownContractsTest {
    @Test
    void aTownHonoursAGuaranteedTicketOnce() throws ContractRevert {
        ContractTestHarness harness = new ContractTestHarness(new CityPass());
        AccountId relay = harness.account("relay");
        AccountId ticket = harness.account("ticket");
        ForeignLedger shared = ForeignLedger.of(harness, relay, "settlement", new Settlement());
        Proven<Settlement.Guaranteed> guarantee =
                shared.emit(new Settlement.Guaranteed(ContractTestHarness.CHAIN, ticket, Amount.of(3_000)));
        harness.call(relay, new CityPass.Honour(guarantee));

        assertThatThrownBy(() -> harness.call(relay, new CityPass.Honour(guarantee)))
                .hasMessageContaining("AlreadyAccepted");
        harness.call(ticket, new CityPass.PayWithTicket(harness.account("museum"), euros(12)));
        assertThat(harness.events()).containsExactly(new CityPass.Spent(shared.chainId(), euros(12)));
        assertThat(harness.query(new CityPass.TicketOf(ticket))).isEqualTo(euros(18));
    }

    @Test
    void anAccountWithoutABudgetSendsNothingToTheOtherLedgers() throws ContractRevert {
        ContractTestHarness harness = new ContractTestHarness(new CityPass());
        AccountId nonMember = harness.account("stranger");
        ForeignLedger.of(harness, nonMember, "settlement", new Settlement());

        assertThatThrownBy(() -> harness.call(nonMember, new CityPass.Reserve(nonMember, Amount.ZERO)))
                .hasMessageContaining("NoAmount");
        assertThatThrownBy(() -> harness.call(nonMember, new CityPass.PayWithTicket(nonMember, Amount.ZERO)))
                .hasMessageContaining("NoAmount");
    }

    @Test
    void noTownClaimsMoreThanTheOtherHasGuaranteedAndNoThirdTakesPart() throws ContractRevert {
        ContractTestHarness harness = new ContractTestHarness(new Settlement());
        AccountId relay = harness.account("relay");
        ForeignLedger delft = ForeignLedger.of(harness, relay, "delft", new CityPass());
        ForeignLedger gouda = ForeignLedger.of(harness, relay, "gouda", new CityPass());
        ForeignLedger leiden = ForeignLedger.of(harness, relay, "leiden", new CityPass());
        CityPass.Spent tooMuch = new CityPass.Spent(ContractTestHarness.CHAIN, euros(31));
        harness.call(
                relay,
                new Settlement.Guarantee(
                        delft.emit(new CityPass.Reserved(ContractTestHarness.CHAIN, relay, euros(30)))));
        assertThat(harness.events()).containsExactly(new Settlement.Guaranteed(gouda.chainId(), relay, euros(30)));

        assertThatThrownBy(() -> harness.call(relay, new Settlement.Charge(gouda.emit(tooMuch))))
                .hasMessageContaining("AmountBelowZero");
        assertThatThrownBy(() -> harness.call(relay, new Settlement.Charge(leiden.emit(tooMuch))))
                .hasMessageContaining("NoSuchTown");
        assertThatThrownBy(() -> harness.call(relay, new Settlement.Settle("delft", Amount.ZERO)))
                .hasMessageContaining("MissingRole");
    }
}
