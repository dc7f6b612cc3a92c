package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contracts.entitlement.EntitlementRecords.Budget;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.contracts.entitlement.EntitlementRecords.Terms;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** What the application beside every node offers: the schemes, signing in, and the journal for an auditor. */
record CommonEndpoints(TownService town, TownNode node) {
    private static final Duration WORKING_DAY = Duration.ofHours(12);
    private static final int JOURNAL_LINES_PER_PAGE = 5_000;

    record SchemeView(Scheme scheme, Offer offer, Terms terms, State state, boolean ended) {}

    record About(String name, String help, Instant now, AccountId office, List<SchemeView> schemes) {}

    /** In cents. What has lapsed is no part of {@code left}. */
    record SchemeTotals(Scheme scheme, long granted, long paid, long refunded, long reserved, long left, long lapsed) {}

    @Endpoint(Caller.ANYONE)
    About about() {
        List<SchemeView> schemes =
                town.books.offers.keySet().stream().map(this::viewOf).toList();
        return new About(node.name(), node.help(), town.now(), town.office.id(), schemes);
    }

    private SchemeView viewOf(Scheme scheme) {
        Plan plan = town.plan(scheme);
        return new SchemeView(scheme, town.offer(scheme), plan.terms(), plan.state(), town.hasEnded(plan));
    }

    /** Gives the key in the caller's browser its role on the ledger for a working day. */
    @Endpoint(Caller.ANYONE)
    void signIn(AccountId caller, String ticket) {
        String role = node.identities().roleOf(ticket).orElseThrow(() -> new OperationRejectedException("NotSignedIn"));
        Instant until = town.now().plus(WORKING_DAY);
        town.call(new AccessContract.GrantToGuest(
                new AccessContract.Holder(role, caller, ""),
                new AccessContract.Terms(Optional.of(until), Amount.ZERO)));
    }

    @Endpoint({Caller.OFFICER, Caller.AUDITOR})
    List<SchemeTotals> totals() {
        return town.books.offers.keySet().stream().map(this::totalsOf).toList();
    }

    private SchemeTotals totalsOf(Scheme scheme) {
        Plan plan = town.plan(scheme);
        Budget all = plan.budget();
        long cents = plan.terms().cents();
        long lapsed = town.hasEnded(plan) ? all.left().units() * cents : 0;
        return new SchemeTotals(
                scheme,
                all.granted().units() * cents,
                all.paid().units() * cents,
                all.refunded().units() * cents,
                all.reserved().units() * cents,
                all.left().units() * cents - lapsed,
                lapsed);
    }

    /** 5,000 lines after the first {@code skip}. */
    @Endpoint(Caller.AUDITOR)
    List<Books.JournalLine> journal(Scheme scheme, int skip) {
        return town.books
                .journal(scheme)
                .skip(skip)
                .limit(JOURNAL_LINES_PER_PAGE)
                .toList();
    }

    @Endpoint(Caller.OFFICER)
    synchronized void backUp() throws IOException {
        require(node.isOperator(), "NotFound");
        node.backUp(town.ledger);
    }
}
