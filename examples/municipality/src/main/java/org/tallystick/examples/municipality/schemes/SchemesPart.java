package org.tallystick.examples.municipality.schemes;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Request;
import org.tallystick.contracts.entitlement.SchemeRecords.Pause;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.PassOffers.PassOffer;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Scheme operations. One officer can pause a scheme; other changes need four-eyes approval. */
public final class SchemesPart {
    /** Lists the schemes of all years, newest first. Open to everyone. */
    public record ListSchemes() implements Operation.Read<List<ListedScheme>> {}

    /**
     * A scheme as shown in the web UI.
     *
     * @param price the price per use in cents; 1 for a monetary scheme
     * @param plan the plan with its budget and totals; staff only
     */
    public record ListedScheme(
            Scheme scheme,
            Offer offer,
            State state,
            LocalDate first,
            LocalDate last,
            boolean hasEnded,
            Amount price,
            Optional<Plan> plan) {}

    /**
     * Prepares a scheme, which runs once the order is approved.
     *
     * @param last the last day on which people can pay
     * @param budget cents that can be granted in all
     * @param price cents that a provider gets for one use
     * @param admitKnown whether the known shops of its trades that are not suspended are admitted immediately
     * @param guardsRepeats whether a payment that follows another within seconds is rejected or held
     */
    public record CreateScheme(
            Offer offer,
            LocalDate first,
            LocalDate last,
            long budget,
            long price,
            boolean admitKnown,
            boolean guardsRepeats)
            implements Operation.Write<NewScheme> {}

    /** The new scheme's name and the order that creates it. */
    public record NewScheme(Scheme scheme, Draft order) {}

    /** Immediately stops all payments in a scheme. */
    public record PauseScheme(Scheme scheme) implements Operation.Write<Void> {}

    /** Prepares an order that resumes a paused scheme. */
    public record ResumeScheme(Scheme scheme) implements Operation.Write<Draft> {}

    /** Prepares an order that permanently closes a paused scheme. Unspent credit expires. */
    public record CloseScheme(Scheme scheme) implements Operation.Write<Draft> {}

    /** Prepares an order that raises the budget (in cents), extends the end date, or both. */
    public record ExtendScheme(Scheme scheme, long budget, LocalDate last) implements Operation.Write<Draft> {}

    /** Lists the shops of the running passes, by name, with their offers. Open to everyone. */
    public record ListPassOffers() implements Operation.Read<List<PassProvider>> {}

    /**
     * A shop that takes part in a pass.
     *
     * @param passTitle the title of the scheme
     * @param offers those that are available; may be empty
     */
    public record PassProvider(
            Scheme scheme, String passTitle, AccountId shop, String name, Address address, List<PassOffer> offers) {}

    /**
     * Prepares an offer of a shop that takes part in a pass. Its price cannot change later.
     *
     * @param cents the price
     * @param timesEach how often one person can use it, 1 to 366
     * @param timesInAll how often all holders together can; empty to limit it by the scheme's present budget
     */
    public record AddPassOffer(
            Scheme scheme, AccountId shop, String title, long cents, int timesEach, Optional<Integer> timesInAll)
            implements Operation.Write<Draft> {}

    /** Prepares an order that ends an offer. */
    public record WithdrawPassOffer(Scheme scheme, Product product) implements Operation.Write<Draft> {}

    private SchemesPart() {}

    /** Registers the order kinds and the list on both nodes, and the officers' operations on the town's node. */
    public static void install(Town town, Definition application) {
        SchemeOrders orders = new SchemeOrders(town);
        orders.kinds().forEach(application::order);
        Access everybody = Town.STAFF.or(town.shops()).or(town.beneficiaries()).or(Access.ANYONE);
        application.read(ListSchemes.class, everybody, (list, request) -> listed(town, request));
        PassOfferOrders passOffers = new PassOfferOrders(town);
        passOffers.kinds().forEach(application::order);
        application.read(
                ListPassOffers.class,
                everybody,
                (list, request) -> passOffers.providers(Town.STAFF.accepts(town.kit(), request.caller())));
        if (!town.isOperator()) {
            return;
        }
        application.write(CreateScheme.class, Town.OFFICERS, orders::create);
        application.write(AddPassOffer.class, Town.OFFICERS, passOffers::add);
        application.write(WithdrawPassOffer.class, Town.OFFICERS, passOffers::withdraw);
        application.write(ResumeScheme.class, Town.OFFICERS, orders::resume);
        application.write(CloseScheme.class, Town.OFFICERS, orders::close);
        application.write(ExtendScheme.class, Town.OFFICERS, orders::extend);
        application.voidWrite(
                PauseScheme.class,
                Town.OFFICERS,
                (pause, request) -> request.call(
                        new Pause(town.schemes().get(pause.scheme()).scheme())));
    }

    private static List<ListedScheme> listed(Town town, Request request) {
        boolean isStaff = Town.STAFF.accepts(town.kit(), request.caller());
        return town.schemes().all().stream()
                .map(view -> new ListedScheme(
                        view.scheme(),
                        view.offer(),
                        view.plan().state(),
                        view.first(),
                        view.last(),
                        view.hasEnded(),
                        view.plan().terms().rules().price(),
                        isStaff ? Optional.of(view.plan()) : Optional.empty()))
                .toList();
    }
}
