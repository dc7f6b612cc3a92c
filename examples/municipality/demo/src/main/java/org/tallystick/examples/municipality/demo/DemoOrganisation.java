package org.tallystick.examples.municipality.demo;

import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Standing;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.demo.DemoTopology.DemoMember;

/** One organisation of a {@link DemoTown}, with staff clients for its node. Thread-safe; methods block. */
public final class DemoOrganisation {
    /** Staff sign in again when their session has less than this time left. */
    private static final Duration SIGN_IN_MARGIN = Duration.ofHours(1);

    private final DemoTown region;
    private final DemoMember member;
    private final Map<String, StaffSession> sessions = new ConcurrentHashMap<>();

    private final class StaffSession {
        private final String name;
        private final ApplicationClient client;
        private Instant until = Instant.MIN; // guarded by this

        StaffSession(String name) {
            this.name = name;
            this.client = client(region.key("staff " + name));
        }

        synchronized ApplicationClient signedIn() {
            if (until.isBefore(region.now().plus(SIGN_IN_MARGIN))) {
                until = DemoIdentityProvider.signIn(client, name).until();
            }
            return client;
        }
    }

    DemoOrganisation(DemoTown region, DemoMember member) {
        this.region = region;
        this.member = member;
    }

    /** Returns the region: all organisations, their clock and their keys. */
    public DemoTown region() {
        return region;
    }

    /** Returns the organisation's name on the ledger. */
    public String id() {
        return member.id();
    }

    /** Returns the organisation's display name, subjects and staff. */
    public DemoMember member() {
        return member;
    }

    /** Returns the gateway's base URI. The web UI is under {@code /app/}. */
    public URI uri() {
        return region.uri(id());
    }

    /** Returns an application client for a visitor, such as an external supplier. */
    public ApplicationClient client(Signer key) {
        return region.clientAt(id(), key);
    }

    /** Returns a client for a staff member, with a session valid for at least an hour. */
    public ApplicationClient staff(String name) {
        return sessions.computeIfAbsent(name, StaffSession::new).signedIn();
    }

    /** Returns a signed-in client for a staff member, by role and zero-based index. */
    public ApplicationClient staff(String role, int index) {
        return staff(member.namesOf(role).get(index));
    }

    /** One of its two budget holders. */
    public ApplicationClient budgetHolder(int index) {
        return staff(Organisation.BUDGET_HOLDER, index);
    }

    /** Its manager. */
    public ApplicationClient manager() {
        return staff(Organisation.MANAGER, 0);
    }

    /** Its team lead. */
    public ApplicationClient teamLead() {
        return staff(Organisation.TEAM_LEAD, 0);
    }

    /** Waits until this organisation's node reaches the other node's current height. */
    public void catchUpWith(DemoOrganisation other) {
        long height = region.heightAt(other.id());
        DemoWait.await("block " + height + " at " + id(), () -> region.heightAt(id()) >= height);
    }

    /**
     * Has the first budget holder prepare an order and the second approve it. Returns the operation's response once the order
     * completes.
     *
     * @throws IllegalStateException if a step fails
     */
    public <R> R carryOut(Operation.Write<R> operation) {
        return carryOut(budgetHolder(0), budgetHolder(1), operation);
    }

    static <R> R carryOut(ApplicationClient preparer, ApplicationClient approver, Operation.Write<R> operation) {
        R response = preparer.call(operation);
        for (Draft draft : draftsIn(response)) {
            Summary order = approver.approve(preparer.submit(draft));
            if (order.state() != Standing.DONE || order.failed() > 0) {
                ShowSteps failed =
                        new ShowSteps(order.order(), 0, Optional.empty(), Optional.empty(), Optional.of(true));
                throw new IllegalStateException("the order " + order.kind() + " has failed: "
                        + approver.call(failed).steps());
            }
        }
        return response;
    }

    /** Extracts the drafts from a response or its fields, as the web UI does. */
    private static List<Draft> draftsIn(Object response) {
        if (response instanceof Draft draft) {
            return List.of(draft);
        } else if (response instanceof Optional<?> optional) {
            return optional.map(DemoOrganisation::draftsIn).orElse(List.of());
        } else if (response instanceof List<?> items) {
            return items.stream().flatMap(item -> draftsIn(item).stream()).toList();
        }
        List<Draft> drafts = new ArrayList<>();
        if (response instanceof Record) {
            for (RecordComponent field : response.getClass().getRecordComponents()) {
                try {
                    drafts.addAll(draftsIn(field.getAccessor().invoke(response)));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalArgumentException("the response must be a public record", e);
                }
            }
        }
        return drafts;
    }
}
