package org.tallystick.examples.towns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.towns.TwoTowns.euros;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.testkit.ContractBench;
import org.tallystick.testkit.ForeignLedger;

class TownContractsTest {
    @Test
    void aTownHonoursAGuaranteedTicketOnce() throws ContractRevert {
        ContractBench bench = new ContractBench(new CityPass());
        AccountId relay = bench.account("relay");
        AccountId ticket = bench.account("ticket");
        ForeignLedger shared = ForeignLedger.of(bench, relay, "settlement", new Settlement());
        Proven<Settlement.Guaranteed> guarantee =
                shared.emit(new Settlement.Guaranteed(ContractBench.CHAIN, ticket, Amount.of(3_000)));
        bench.call(relay, new CityPass.Honour(guarantee));

        assertThatThrownBy(() -> bench.call(relay, new CityPass.Honour(guarantee)))
                .hasMessageContaining("AlreadyAccepted");
        bench.call(ticket, new CityPass.PayWithTicket(bench.account("museum"), euros(12)));
        assertThat(bench.events()).containsExactly(new CityPass.Spent(shared.chainId(), euros(12)));
        assertThat(bench.query(new CityPass.TicketOf(ticket))).isEqualTo(euros(18));
    }

    @Test
    void anAccountWithoutABudgetSendsNothingToTheOtherLedgers() throws ContractRevert {
        ContractBench bench = new ContractBench(new CityPass());
        AccountId stranger = bench.account("stranger");
        ForeignLedger.of(bench, stranger, "settlement", new Settlement());

        assertThatThrownBy(() -> bench.call(stranger, new CityPass.Reserve(stranger, Amount.ZERO)))
                .hasMessageContaining("NoAmount");
        assertThatThrownBy(() -> bench.call(stranger, new CityPass.PayWithTicket(stranger, Amount.ZERO)))
                .hasMessageContaining("NoAmount");
    }

    @Test
    void noTownClaimsMoreThanTheOtherHasGuaranteedAndNoThirdTakesPart() throws ContractRevert {
        ContractBench bench = new ContractBench(new Settlement());
        AccountId relay = bench.account("relay");
        ForeignLedger delft = ForeignLedger.of(bench, relay, "delft", new CityPass());
        ForeignLedger gouda = ForeignLedger.of(bench, relay, "gouda", new CityPass());
        ForeignLedger leiden = ForeignLedger.of(bench, relay, "leiden", new CityPass());
        CityPass.Spent tooMuch = new CityPass.Spent(ContractBench.CHAIN, euros(31));
        bench.call(
                relay,
                new Settlement.Guarantee(delft.emit(new CityPass.Reserved(ContractBench.CHAIN, relay, euros(30)))));
        assertThat(bench.events()).containsExactly(new Settlement.Guaranteed(gouda.chainId(), relay, euros(30)));

        assertThatThrownBy(() -> bench.call(relay, new Settlement.Charge(gouda.emit(tooMuch))))
                .hasMessageContaining("AmountBelowZero");
        assertThatThrownBy(() -> bench.call(relay, new Settlement.Charge(leiden.emit(tooMuch))))
                .hasMessageContaining("NoSuchTown");
        assertThatThrownBy(() -> bench.call(relay, new Settlement.Settle("delft", Amount.ZERO)))
                .hasMessageContaining("MissingRole");
    }
}
