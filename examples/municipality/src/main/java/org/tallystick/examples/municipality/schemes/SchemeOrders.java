package org.tallystick.examples.municipality.schemes;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Measure;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopOf;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Offers.Describe;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.families.ErasedGrants;
import org.tallystick.examples.municipality.schemes.SchemesPart.CloseScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ExtendScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.NewScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ResumeScheme;
import org.tallystick.model.AccountId;

/** Prepares scheme orders and describes them for the approver. */
final class SchemeOrders {
    private final Town town;
    private final OrderKind creating = Town.orderKind("create-scheme").notes(this::notesOfNew);
    private final OrderKind resuming = Town.orderKind("resume-scheme").notes(this::notesOfState);
    private final OrderKind closing = Town.orderKind("close-scheme").notes(this::notesOfState);
    private final OrderKind extending = Town.orderKind("extend-scheme").notes(this::notesOfTerms);

    SchemeOrders(Town town) {
        this.town = town;
    }

    List<OrderKind> kinds() {
        return List.of(creating, resuming, closing, extending);
    }

    /** If the name has since been taken, the first step reverts atomically. */
    NewScheme create(CreateScheme operation, WriteRequest request) {
        Terms terms = SchemeTerms.of(operation, town.today());
        Scheme scheme = SchemeTerms.nameOf(town.id().name(), operation.offer(), operation.first());
        boolean isAwaited = town.kit().orders().open(creating).stream()
                .flatMap(order -> order.calls(Describe.class).stream())
                .anyMatch(call -> call.scheme().equals(scheme));
        Operation.require(!isAwaited && town.schemes().find(scheme).isEmpty(), "NameTaken");
        List<Step> steps = new ArrayList<>();
        List<Call<?>> start =
                new ArrayList<>(List.of(new Describe(scheme, operation.offer()), new SetScheme(scheme, terms)));
        if (operation.offer().form() == Offer.Form.PASS) { // its shops sell offers only, not what their trade allows
            operation.offer().trades().stream()
                    .distinct()
                    .forEach(trade -> start.add(PassOfferOrders.soldOut(scheme, trade.product())));
        }
        start.add(new SetState(scheme, State.ACTIVE));
        steps.add(new Step(start));
        if (operation.admitKnown()) {
            operation.offer().trades().stream().distinct().forEach(trade -> steps.addAll(admissions(scheme, trade)));
        }
        return new NewScheme(scheme, request.prepare(creating, steps));
    }

    /** Skips a shop whose details change in the meantime: it may have a different trade or a successor. */
    private List<Step> admissions(Scheme scheme, Trade trade) {
        return town.dossiers().lookup(Business.BY_TRADE, trade).stream()
                .filter(shop -> !town.kit()
                        .query(new ShopOf(town.id(), new AccountId(shop.id())))
                        .suspended())
                .map(shop -> Step.of(
                        town.dossiers().whileCurrent(shop),
                        new Admit(scheme, new AccountId(shop.id()), List.of(trade.product()))))
                .toList();
    }

    Draft resume(ResumeScheme operation, WriteRequest request) {
        return request.prepare(resuming, Step.of(new SetState(paused(operation.scheme()), State.ACTIVE)));
    }

    Draft close(CloseScheme operation, WriteRequest request) {
        return request.prepare(closing, Step.of(new SetState(paused(operation.scheme()), State.CLOSED)));
    }

    private Scheme paused(Scheme scheme) {
        Operation.require(town.schemes().get(scheme).plan().state() == State.PAUSED, "NotPaused");
        return scheme;
    }

    Draft extend(ExtendScheme operation, WriteRequest request) {
        SchemeView view = town.schemes().get(operation.scheme());
        Operation.require(!view.hasEnded(), "SchemeEnded");
        Terms terms = SchemeTerms.extended(view.plan().terms(), operation.budget(), operation.last(), town.today());
        List<Step> steps = new ArrayList<>(ErasedGrants.extension(town, operation.scheme(), terms.until()));
        steps.add(Step.of(new SetScheme(operation.scheme(), terms)));
        return request.prepare(extending, steps);
    }

    private List<Note> notesOfNew(Content order) {
        List<Note> notes = new ArrayList<>();
        for (SetScheme call : order.calls(SetScheme.class)) {
            Terms terms = call.terms();
            String title = order.calls(Describe.class).stream()
                    .filter(described -> described.scheme().equals(call.scheme()))
                    .map(described -> described.offer().title())
                    .findFirst()
                    .orElseGet(() -> call.scheme().name());
            notes.add(termsNote("schemes.new", title, terms));
            if (terms.rules().measure() == Measure.USES) {
                notes.add(Note.of(
                        "schemes.price", "priceCents", terms.rules().price().units()));
            }
            if (terms.rules().pause().isZero() && !terms.rules().claims()) {
                notes.add(Note.warning("schemes.repeatsUnguarded"));
            }
        }
        int shops = order.calls(Admit.class).size();
        if (shops > 0) {
            notes.add(Note.of("schemes.admitsKnown", "count", shops));
        }
        return notes;
    }

    private List<Note> notesOfState(Content order) {
        return order.calls(SetState.class).stream()
                .map(call -> call.state() == State.CLOSED
                        ? Note.warning("schemes.closes", "title", town.schemes().titleOf(call.scheme()))
                        : Note.of("schemes.resumes", "title", town.schemes().titleOf(call.scheme())))
                .toList();
    }

    /** While the order is pending, the current terms are shown next to the new ones. */
    private List<Note> notesOfTerms(Content order) {
        List<Note> notes = new ArrayList<>();
        for (SetScheme call : order.calls(SetScheme.class)) {
            notes.add(termsNote("schemes.extended", town.schemes().titleOf(call.scheme()), call.terms()));
            town.schemes()
                    .find(call.scheme())
                    .filter(view -> !order.summary().state().hasEnded())
                    .ifPresent(view -> notes.add(termsNote(
                            "schemes.present", view.offer().title(), view.plan().terms())));
        }
        return notes;
    }

    private static Note termsNote(String key, String title, Terms terms) {
        return Note.of(
                key,
                "title",
                title,
                "budgetCents",
                terms.budget().units(),
                "firstDay",
                Town.day(terms.from()).toString(),
                "lastDay",
                Town.day(terms.until().minusMillis(1)).toString());
    }
}
