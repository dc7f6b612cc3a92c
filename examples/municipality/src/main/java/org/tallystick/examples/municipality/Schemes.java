package org.tallystick.examples.municipality;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.PlanOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.State;

/** Looks up the town's schemes. Thread-safe; methods block. */
public final class Schemes {
    /**
     * The current state of a scheme.
     *
     * @param first the first day on which payments are accepted
     * @param last the last day on which payments are accepted
     * @param hasEnded whether the scheme is closed or past its last day
     */
    public record SchemeView(
            Scheme scheme, Offer offer, Plan plan, LocalDate first, LocalDate last, boolean hasEnded) {}

    private final Kit kit;

    Schemes(Kit kit) {
        this.kit = kit;
    }

    /** Looks up one of this town's schemes. Does not require a database. */
    public Optional<SchemeView> find(Scheme scheme) {
        return kit.query(new Offers.OfferOf(scheme))
                .filter(offer -> scheme.town().name().equals(kit.responsible()))
                .flatMap(offer -> kit.query(new PlanOf(scheme)).map(plan -> view(scheme, offer, plan)));
    }

    /** Like {@link #find}, but rejects the operation with {@code NotFound}. */
    public SchemeView get(Scheme scheme) {
        return find(scheme).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    /** Returns a scheme's title for display, or its name if it has no offer. */
    public String titleOf(Scheme scheme) {
        return kit.query(new Offers.OfferOf(scheme)).map(Offer::title).orElse(scheme.name());
    }

    /** Returns the schemes for all years, newest first. */
    public List<SchemeView> all() {
        return endingAfter(Instant.EPOCH);
    }

    /** Returns the schemes that have not ended, newest first. */
    public List<SchemeView> running() {
        return endingAfter(kit.now()).stream().filter(view -> !view.hasEnded()).toList();
    }

    private List<SchemeView> endingAfter(Instant time) {
        String sql =
                "select name from ledger_entitlement_plans where terms_until_ms > ? order by terms_from_ms desc, name";
        return kit.lists().select(sql, row -> new Scheme(row.getString(1)), time.toEpochMilli()).stream()
                .flatMap(scheme -> find(scheme).stream())
                .toList();
    }

    private SchemeView view(Scheme scheme, Offer offer, Plan plan) {
        Instant until = plan.terms().until();
        boolean hasEnded = plan.state() == State.CLOSED || !kit.now().isBefore(until);
        return new SchemeView(
                scheme, offer, plan, Town.day(plan.terms().from()), Town.day(until.minusMillis(1)), hasEnded);
    }
}
