package org.tallystick.examples.municipality.families;

import java.util.List;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.BlockRight;
import org.tallystick.contracts.entitlement.RightRecords.Correct;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.UnblockRight;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Households.Beneficiary;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.families.FamilyOperations.BlockRights;
import org.tallystick.examples.municipality.families.FamilyOperations.CorrectRight;
import org.tallystick.examples.municipality.families.FamilyOperations.GrantRight;
import org.tallystick.examples.municipality.families.FamilyOperations.LiftBlock;
import org.tallystick.examples.municipality.families.FamilyOperations.ReversePayment;
import org.tallystick.examples.municipality.families.Grants.Grant;
import org.tallystick.examples.municipality.families.Register.Entitled;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Grants, corrects, blocks and unblocks single rights, and reverses their payments. */
record RightEdits(Town town, FamilyOrders orders) {
    Draft grant(GrantRight wish, WriteRequest request) {
        Version<Household> version = town.households().changeable(wish.id());
        Member member = HouseholdSteps.member(version.value(), wish.bsn());
        SchemeView view = Grants.running(town, List.of(wish.scheme())).get(0);
        Entitled entitled = new TownRegister(town).entitled(member, view.scheme());
        Operation.require(entitled == Entitled.NOT_YET || entitled == Entitled.UNDONE, "HadRight");
        Quantity amount = wish.amount()
                .or(() -> Grants.offered(view, member.born(), version.value().income(), town.today()))
                .orElseThrow(() -> Operation.refusal("NotEligible"));
        requireAllowed(view, amount);
        Operation.require(!amount.units().isZero(), "NothingToDo");
        List<Grant> grants = List.of(new Grant(member.bsn(), view.scheme(), amount, entitled == Entitled.UNDONE));
        Grants.requireRoom(view, grants);
        Household next = HouseholdSteps.with(version.value(), member.in(view.scheme()));
        Version<Household> base = next.equals(version.value()) ? version : request.draft(version.revise(next));
        return request.prepare(orders.granting, HouseholdSteps.of(town, base, Grants.calls(town, next, grants)));
    }

    private static void requireAllowed(SchemeView view, Quantity amount) {
        Quantity most = view.plan().terms().rules().quantity(view.plan().terms().each());
        Operation.require(
                amount.measure() == most.measure() && amount.units().compareTo(most.units()) <= 0,
                "AboveSchemeMaximum");
    }

    /** Also enters the family in the journal. */
    private Beneficiary ownerOf(AccountId right) {
        return town.households().byRight(right).orElseThrow(() -> Operation.refusal("NotFound"));
    }

    /** The contract checks all of this again when the order runs; here the officer hears of it at once. */
    Draft correct(CorrectRight wish, WriteRequest request) {
        SchemeView view =
                Grants.running(town, List.of(ownerOf(wish.right()).scheme())).get(0);
        Right right = town.right(wish.right());
        requireAllowed(view, wish.granted());
        long rise =
                Grants.centsOf(view, wish.granted()) - right.budget().granted().units();
        long room = view.plan().room().units();
        Operation.require(rise != 0, "NothingToDo");
        Operation.require(rise <= room, "BudgetTooSmall", "title", view.offer().title(), "room", room);
        Operation.require(-rise <= right.free().units(), "BelowSpent");
        return request.prepare(orders.correcting, Step.of(new Correct(wish.right(), wish.granted(), wish.ground())));
    }

    void block(BlockRights wish, WriteRequest request) {
        wish.rights().forEach(this::ownerOf);
        request.callEach(wish.rights().stream().distinct().map(BlockRight::new).toList());
    }

    Draft unblock(LiftBlock wish, WriteRequest request) {
        town.households().changeable(ownerOf(wish.right()).household().id());
        Operation.require(town.right(wish.right()).blocked(), "NothingToDo");
        return request.prepare(orders.unblocking, Step.of(new UnblockRight(wish.right())));
    }

    Draft reverse(ReversePayment wish, WriteRequest request) {
        Payment payment =
                town.kit().query(new PaymentOf(wish.payment())).orElseThrow(() -> Operation.refusal("NotFound"));
        Rules rules = town.schemes()
                .get(ownerOf(payment.sale().right()).scheme())
                .plan()
                .terms()
                .rules();
        Amount open = payment.sale().amount().minus(payment.refunded());
        Operation.require(payment.booking() != Booking.CANCELLED && !open.isZero(), "NothingToDo");
        Call<?> undo = payment.booking() == Booking.PAID
                ? new Refund(wish.payment(), rules.quantity(open))
                : new Cancel(wish.payment());
        return request.prepare(orders.reversing, Step.of(undo));
    }
}
