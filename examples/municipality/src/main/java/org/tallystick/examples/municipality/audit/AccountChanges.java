package org.tallystick.examples.municipality.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.examples.municipality.audit.AuditOperations.AccountChange;
import org.tallystick.examples.municipality.audit.AuditOperations.AccountChangePage;
import org.tallystick.examples.municipality.audit.AuditOperations.ListAccountChanges;
import org.tallystick.examples.municipality.audit.AuditOperations.Party;
import org.tallystick.examples.municipality.audit.AuditOperations.ShownAccount;

/** Lists changes to payees' bank accounts. */
record AccountChanges(Town town) {
    AccountChangePage list(ListAccountChanges query) {
        AuditYear year = AuditYear.upTo(query.until(), town.today());
        ShopTrails shops = new ShopTrails(town);
        Stream<AccountChange> changes = query.shop()
                .map(shop -> shops.find(shop).stream().flatMap(this::ofShop))
                .orElseGet(() -> Stream.concat(
                                shops.all().values().stream()
                                        .flatMap(shop -> ofShop(shop).skip(1)),
                                ofFamilies(year))
                        .filter(change -> year.has(change.at())));
        return new AccountChangePage(
                year.from(),
                year.until(),
                changes.sorted(Comparator.comparing(AccountChange::at).reversed())
                        .toList());
    }

    private Stream<AccountChange> ofShop(ShopTrail shop) {
        Party payee = new Party(
                shop.account(), true, Optional.of(shop.last().business().name()));
        List<AccountChange> changes = new ArrayList<>();
        Optional<ShownAccount> before = Optional.empty();
        for (ShopState state : shop.states()) {
            Optional<ShownAccount> after =
                    Optional.of(ShownAccount.of(state.business().account()));
            if (!after.equals(before)) {
                changes.add(new AccountChange(
                        state.since(),
                        payee,
                        before,
                        after,
                        state.order().flatMap(town.kit().orders()::summary)));
            }
            before = after;
        }
        return changes.stream();
    }

    private Stream<AccountChange> ofFamilies(AuditYear year) {
        List<PayoutTrail> payouts = new PayoutTrails(town)
                .of(year).stream().filter(PayoutTrail::isFamily).toList();
        return AuditFacts.groups(payouts, PayoutTrail::payee).stream()
                .flatMap(ofRight -> IntStream.range(1, ofRight.size())
                        .filter(i -> !ofRight.get(i)
                                .bankAccount()
                                .equals(ofRight.get(i - 1).bankAccount()))
                        .mapToObj(ofRight::get))
                .map(payout -> new AccountChange(
                        payout.at(),
                        new Party(payout.payee(), false, Optional.empty()),
                        Optional.empty(),
                        Optional.empty(),
                        town.kit().orders().summary(payout.order())));
    }
}
