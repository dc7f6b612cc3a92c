package org.tallystick.examples.municipality.payouts;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Repay;
import org.tallystick.contracts.entitlement.PayoutRecords.WriteOff;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.payouts.BankDossiers.BankDecision;
import org.tallystick.examples.municipality.payouts.PayoutOperations.BookRepayment;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Creditor;
import org.tallystick.examples.municipality.payouts.PayoutOperations.WriteOffClaims;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Prepares the repayment or write-off of a counter-claim that later sales do not cover. */
final class CounterClaims {
    private final Town town;
    private final OrderKind repaying = Town.orderKind("book-repayment").notes(this::notesOfRepayment);
    private final OrderKind writingOff = Town.orderKind("write-off").notes(this::notesOfWriteOff);

    CounterClaims(Town town) {
        this.town = town;
    }

    List<OrderKind> kinds() {
        return List.of(repaying, writingOff);
    }

    /** The mark excludes the payee, so one entry cannot be booked for two payees in a scheme. */
    Draft repay(BookRepayment operation, WriteRequest request) {
        long open = repayable(operation.payee());
        Operation.require(operation.cents() > 0 && operation.cents() <= open, "MoreThanClaimed", "cents", open);
        Operation.require(!operation.day().isAfter(town.today()), "OutOfRange");
        String entry = operation.day() + " "
                + TypedText.required(operation.bankReference(), 64).toUpperCase(Locale.ROOT);
        Hash mark = town.kit().secret("repayment " + operation.payee().scheme().name() + " " + entry);
        Repay repay = new Repay(operation.payee(), Amount.of(operation.cents()), mark);
        return request.prepare(repaying, decided(entry, request).and(repay));
    }

    Draft writeOff(WriteOffClaims operation, WriteRequest request) {
        String explanation = TypedText.required(operation.explanation(), SettlementOrders.MAX_EXPLANATION);
        Payee payee = operation.payee();
        long left = repayable(payee);
        List<Step> steps = new ArrayList<>();
        String sql = "select source, number from ledger_entitlement_counter_claims"
                + " where payee_account = ? and payee_scheme_name = ? order by serial desc";
        for (PaymentId id : town.kit()
                .lists()
                .select(
                        sql,
                        CounterClaims::paymentOf,
                        payee.account(),
                        payee.scheme().name())) {
            long cents = Math.min(
                    left,
                    town.kit()
                            .query(new PaymentOf(id))
                            .orElseThrow()
                            .uncovered()
                            .units());
            if (cents > 0) {
                steps.add(Step.of(new WriteOff(id, Amount.of(cents))));
                left -= cents;
            }
        }
        Operation.require(!steps.isEmpty(), "NothingToDo");
        steps.set(0, decided(explanation, request).and(steps.get(0)));
        return request.prepare(writingOff, steps);
    }

    private static PaymentId paymentOf(ResultSet row) throws SQLException {
        return new PaymentId(AccountId.fromHex(row.getString(1)), row.getLong(2));
    }

    private long repayable(Payee payee) {
        town.schemes().get(payee.scheme());
        return town.kit().query(new BalanceOf(payee)).repayable().units();
    }

    private Step decided(String explanation, WriteRequest request) {
        return town.dossiers().adoption(request.draft(BankDecision.about(Optional.empty(), explanation)));
    }

    private List<Note> notesOfRepayment(Content order) {
        List<Note> notes = new ArrayList<>(List.of(Note.warning("payouts.checkRepayment")));
        order.calls(Repay.class)
                .forEach(call ->
                        notes.add(about("repaid", call.payee(), call.amount().units())));
        return notes;
    }

    private List<Note> notesOfWriteOff(Content order) {
        Map<Payee, Long> sums = new LinkedHashMap<>();
        for (WriteOff call : order.calls(WriteOff.class)) {
            town.kit()
                    .query(new PaymentOf(call.payment()))
                    .map(Payment::sale)
                    .ifPresent(sale -> sums.merge(
                            new Payee(sale.scheme(), sale.payee()),
                            call.amount().units(),
                            Long::sum));
        }
        List<Note> notes = new ArrayList<>(List.of(Note.warning("payouts.costsBudget")));
        sums.forEach((payee, cents) -> notes.add(about("writtenOff", payee, cents)));
        return notes;
    }

    private Note about(String key, Payee payee, long cents) {
        Recipients recipients = new Recipients(town);
        Creditor creditor = recipients.creditor(payee.account(), recipients.present(payee.account()));
        return PayoutNotes.about(key, payee, creditor, town.schemes().titleOf(payee.scheme()), cents);
    }
}
