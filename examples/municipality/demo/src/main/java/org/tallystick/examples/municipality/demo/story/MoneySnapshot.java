package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.contracts.entitlement.PayoutRecords.Balance;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.model.Amount;

/**
 * Where the town's money is at one moment.
 *
 * @param plans the totals of all schemes
 * @param rights those of the families that have a scripted role
 * @param balances what the shops are owed and have been paid
 * @param bank what the bank has paid
 */
record MoneySnapshot(List<Budget> plans, List<RightMoney> rights, List<Balance> balances, long bank) {
    /** A right's budget and the amount issued on paper. */
    record RightMoney(Budget budget, Amount onPaper) {}

    static MoneySnapshot now(Scene scene) {
        Population people = scene.people();
        scene.town().catchUp();
        Ledger ledger = scene.town().ledger();
        List<Budget> plans = scene.town().officer(0).call(new ListSchemes()).stream()
                .map(scheme -> scheme.plan().orElseThrow().totals())
                .toList();
        List<RightMoney> rights = Stream.of(Part.values())
                .flatMap(part -> people.schemes().stream().flatMap(scheme -> people.family(part).in(scheme).stream()))
                .map(pocket -> ledger.query(new RightOf(pocket.right())).join().orElseThrow())
                .map(right -> new RightMoney(right.budget(), right.onPaper()))
                .toList();
        List<Balance> balances = people.shops().stream()
                .map(shop -> ledger.query(new BalanceOf(new Payee(shop.scheme(), shop.account())))
                        .join())
                .toList();
        return new MoneySnapshot(plans, rights, balances, scene.payday().paid());
    }
}
