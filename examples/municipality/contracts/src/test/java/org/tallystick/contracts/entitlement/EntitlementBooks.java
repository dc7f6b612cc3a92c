package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.contracts.entitlement.PayoutRecords.Balance;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.PayoutRecords.OpenPeriodOf;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.Letter;
import org.tallystick.contracts.entitlement.RightRecords.LetterId;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Admission;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.PlanOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Shop;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopId;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** The state after one move of a random play, for every id that the play has used. */
record EntitlementBooks(
        Map<Scheme, Plan> plans,
        Map<AccountId, Right> rights,
        Map<LetterId, Letter> letters,
        Map<AccountId, Card> cards,
        Map<PaymentId, Payment> payments,
        Map<Payee, Balance> balances,
        Map<Payee, Admission> admissions,
        Map<ShopId, Shop> shops,
        Map<Town, Long> openPeriods) {

    /** Runs the contract's queries on a copy of the state, which is much faster than using the test harness. */
    static EntitlementBooks read(Entitlement contract, Map<Bytes, Bytes> rows, EntitlementActors cast)
            throws ContractRevert {
        StateReader state = key -> Optional.ofNullable(rows.get(key));
        EntitlementBooks books = new EntitlementBooks(
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new LinkedHashMap<>());
        for (Scheme scheme : EntitlementActors.SCHEMES) {
            contract.answer(new PlanOf(scheme), state).ifPresent(plan -> books.plans.put(scheme, plan));
            books.openPeriods.put(scheme.town(), contract.answer(new OpenPeriodOf(scheme.town()), state));
        }
        for (AccountId account : cast.accounts) {
            contract.answer(new CardOf(account), state).ifPresent(card -> books.cards.put(account, card));
            contract.answer(new RightOf(account), state).ifPresent(right -> books.rights.put(account, right));
        }
        for (AccountId right : books.rights.keySet()) {
            for (Parent parent : Parent.values()) {
                contract.answer(new LetterOf(right, parent), state)
                        .ifPresent(letter -> books.letters.put(new LetterId(right, parent), letter));
            }
        }
        for (PaymentId id : cast.payments) {
            books.payments.put(id, contract.answer(new PaymentOf(id), state).orElseThrow());
        }
        for (Payee payee : cast.payees) {
            Town town = payee.scheme().town();
            books.balances.put(payee, contract.answer(new BalanceOf(payee), state));
            books.admissions.put(payee, contract.answer(new AdmissionOf(payee.scheme(), payee.account()), state));
            books.shops.put(
                    new ShopId(town, payee.account()), contract.answer(new ShopOf(town, payee.account()), state));
        }
        return books;
    }

    boolean isSuspended(Payee payee) {
        return shops.getOrDefault(new ShopId(payee.scheme().town(), payee.account()), Shop.NEW)
                .suspended();
    }

    boolean sells(Payee payee) {
        return !isSuspended(payee)
                && admissions.getOrDefault(payee, Admission.NONE).takesPart();
    }

    boolean isPhoneOf(AccountId key, AccountId right) {
        Card card = cards.get(key);
        return card != null
                && card.isActive()
                && card.medium() == Medium.PHONE
                && card.right().equals(right);
    }

    /** Checks all sums, with the bank's own totals for cash. A negative amount throws when it is computed. */
    void assertBalanced(EntitlementBankModel bank) {
        plans.forEach((scheme, plan) -> assertSchemeBalanced(scheme, plan, bank));
        rights.forEach(this::assertRightBalanced);
        balances.forEach((payee, balance) -> {
            Predicate<Payment> own = payment -> payment.sale().earner().equals(payee);
            long earned = sum(
                    own.and(EntitlementBooks::isPaid),
                    payment -> payment.sale().amount().minus(payment.refunded()));
            long worth = balance.owed().units() - balance.debt().units() + bank.cash(payee);
            assertThat(worth).as("what a payee has").isEqualTo(earned + bank.forgiven(payee));
            assertThat(balance.debt().units()).as("debt").isEqualTo(sum(own, Payment::uncovered));
            assertThat(balance.paidOut().units() - balance.repaid().units())
                    .as("cash")
                    .isEqualTo(bank.cash(payee));
        });
        shops.forEach((id, shop) -> assertThat(payments.values().stream()
                        .map(Payment::sale)
                        .filter(sale ->
                                !sale.isBill() && new ShopId(sale.scheme().town(), sale.payee()).equals(id))
                        .map(Sale::serial)
                        .toList())
                .as("the numbers of a shop's sales")
                .isEqualTo(LongStream.rangeClosed(1, shop.sales()).boxed().toList()));
        admissions.forEach((payee, admission) -> assertThat(admission.admitted() && cards.containsKey(payee.account()))
                .as("a card is a shop")
                .isFalse());
    }

    private void assertSchemeBalanced(Scheme scheme, Plan plan, EntitlementBankModel bank) {
        long granted = 0;
        long withBeneficiaries = 0;
        for (Right right : rights.values()) {
            if (right.scheme().equals(scheme)) {
                granted += right.budget().granted().units();
                withBeneficiaries +=
                        right.budget().left().plus(right.budget().reserved()).units();
            }
        }
        long withPayees = 0;
        long writtenOff = 0;
        for (Payee payee : balances.keySet()) {
            if (payee.scheme().equals(scheme)) {
                withPayees += balances.get(payee).owed().units() + bank.cash(payee);
                writtenOff += bank.forgiven(payee);
            }
        }
        assertThat(withBeneficiaries + withPayees)
                .as("left + reserved + owed + cash = granted + written off")
                .isEqualTo(granted + writtenOff)
                .isLessThanOrEqualTo(plan.terms().budget().units());
        assertThat(plan.totals().granted().units()).isEqualTo(granted);
        assertThat(plan.totals().left().plus(plan.totals().reserved()).units()).isEqualTo(withBeneficiaries);
    }

    private void assertRightBalanced(AccountId id, Right right) {
        Predicate<Payment> own = payment -> payment.sale().right().equals(id);
        Predicate<Payment> isOpen = payment -> !isPaid(payment) && payment.booking() != Booking.CANCELLED;
        assertThat(right.budget())
                .as("a right and its payments")
                .isEqualTo(EntitlementFixture.budget(
                        right.budget().granted().units(),
                        sum(own.and(isOpen), payment -> payment.sale().amount()),
                        sum(
                                own.and(EntitlementBooks::isPaid),
                                payment -> payment.sale().amount()),
                        sum(own, payment -> payment.refunded().minus(payment.uncovered()))));
        List<Card> active = cards.values().stream()
                .filter(card -> card.right().equals(id) && card.isActive())
                .toList();
        assertThat(active.stream().mapToLong(card -> card.holds().units()).sum())
                .as("what paper holds")
                .isEqualTo(right.onPaper().units())
                .isLessThanOrEqualTo(right.budget().left().units());
        assertThat(active.stream().filter(card -> card.medium() == Medium.PHONE).count())
                .as("phones")
                .isLessThanOrEqualTo(2);
    }

    private static boolean isPaid(Payment payment) {
        return payment.booking() == Booking.PAID;
    }

    private long sum(Predicate<Payment> which, Function<Payment, Amount> part) {
        return payments.values().stream()
                .filter(which)
                .mapToLong(payment -> part.apply(payment).units())
                .sum();
    }
}
