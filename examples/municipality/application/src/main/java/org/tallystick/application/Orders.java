package org.tallystick.application;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.Call;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.Hash;

/**
 * An organisation's orders: calls that need four-eyes approval. {@link WriteRequest#prepare} drafts an order, and the service
 * executes it once it is approved. Thread-safe; methods block.
 */
public interface Orders {
    /** The maximum number of steps in an order. Their calls total at most {@link Dossiers#MAX_FILE_BYTES}. */
    int MAX_STEPS = 50_000;

    /** 1 to 32 calls that execute atomically. If a step reverts, the order continues with the next. */
    record Step(List<Call<?>> calls) {
        /** Copies the list. */
        public Step {
            calls = List.copyOf(calls);
        }

        /** Creates a step from the given calls. */
        public static Step of(Call<?>... calls) {
            return new Step(List.of(calls));
        }

        /** Returns a copy with the calls appended. */
        public Step and(Call<?>... more) {
            return and(of(more));
        }

        /** Returns one step that combines the calls of both. */
        public Step and(Step other) {
            return new Step(Stream.concat(calls.stream(), other.calls.stream()).toList());
        }
    }

    /** The id of an order that its preparer has yet to sign. */
    record Draft(Hash draftOrder) {}

    /** The status of an order. */
    enum Standing {
        /** Not yet signed by its preparer. */
        DRAFT,
        /** Awaiting approval by a second person. */
        PREPARED,
        /** The service is executing it. */
        APPROVED,
        /** All steps have run; some may have failed. */
        DONE,
        /** Rejected by a person, possibly after partial execution. */
        REJECTED,
        /** Expired, possibly after partial execution. */
        EXPIRED;

        /** Whether this state is terminal, so no further steps will run. */
        public boolean hasEnded() {
            return this == DONE || this == REJECTED || this == EXPIRED;
        }
    }

    /** A signer and the time of signing. */
    record SignedBy(Staff staff, Instant at) {}

    /**
     * The on-chain state of an order.
     *
     * @param hash of its steps
     * @param done the steps that have taken effect
     * @param failed those that have reverted
     */
    record Summary(
            Hash order,
            ApprovalsContract.Office office,
            String kind,
            Hash hash,
            int steps,
            Instant expiresAt,
            Standing state,
            Optional<SignedBy> preparer,
            Optional<SignedBy> approver,
            Optional<SignedBy> rejecter,
            int done,
            int failed) {}

    /** An application message about an order. The web UI looks up its text by key. */
    record Note(String key, Map<String, Object> values, boolean isWarning) {
        /** Creates an informational note from alternating names and values. */
        public static Note of(String key, Object... namesAndValues) {
            return new Note(key, JsonText.object(namesAndValues), false);
        }

        /** Creates a warning for the approver. */
        public static Note warning(String key, Object... namesAndValues) {
            return new Note(key, JsonText.object(namesAndValues), true);
        }
    }

    /** A draft that an order adopts, and the version that it replaces. */
    record Adoption<T>(Optional<Version<T>> before, Version<T> after) {}

    /** An order with its calls, which have been checked against its hash. */
    interface Content {
        /** Returns the summary as of the time this order was read. */
        Summary summary();

        /** The calls of one type, in order. */
        <C extends Call<?>> List<C> calls(Class<C> type);

        /** Returns the calls of one type that have taken effect. */
        <C extends Call<?>> List<C> executedCalls(Class<C> type);

        /** The drafts of one kind that the order adopts, excluding those that are erased or that this node may not read. */
        <T> List<Adoption<T>> adoptions(Class<T> kind);

        /** The ids of the dossiers in which the order erases a version. */
        List<Hash> erasures();
    }

    /**
     * A kind of order that an application prepares. Its office is that of the two roles in the organisation's scope.
     *
     * @param name for lists, such as {@code close-period}: at most 48 letters, digits and {@code ._-}
     * @param openFor from the draft until the last step; at most 30 days
     * @param notes derives messages from the calls, each time that the order is shown; also at an auditor's node
     * @param onEnded runs at least once after the order {@linkplain Standing#hasEnded() has ended}, and again until it returns
     *     normally. So it must be idempotent.
     * @param approverCheck runs before the service relays an approval, and may reject the operation
     */
    record OrderKind(
            String name,
            String role,
            String approverRole,
            Duration openFor,
            Function<Content, List<Note>> notes,
            BiConsumer<Content, Clerk> onEnded,
            BiConsumer<Content, Staff> approverCheck) {
        /** Creates a kind that any two persons with the role can sign within 14 days. */
        public static OrderKind of(String name, String role) {
            return new OrderKind(
                    name,
                    role,
                    role,
                    Duration.ofDays(14),
                    order -> List.of(),
                    (order, clerk) -> {},
                    (order, staff) -> {});
        }

        /** Returns a copy with a different approver role. */
        public OrderKind approvedBy(String other) {
            return new OrderKind(name, role, other, openFor, notes, onEnded, approverCheck);
        }

        /** Returns a copy with a different validity period. */
        public OrderKind openFor(Duration time) {
            return new OrderKind(name, role, approverRole, time, notes, onEnded, approverCheck);
        }

        /** Returns a copy with the application's notes and warnings. */
        public OrderKind notes(Function<Content, List<Note>> describer) {
            return new OrderKind(name, role, approverRole, openFor, describer, onEnded, approverCheck);
        }

        /** Returns a copy with a completion callback. */
        public OrderKind onEnded(BiConsumer<Content, Clerk> hook) {
            return new OrderKind(name, role, approverRole, openFor, notes, hook, approverCheck);
        }

        /**
         * Returns a copy with a check of the approver, such as for a conflict of interest. Only the service enforces it: the
         * contract requires just the role and a second person.
         */
        public OrderKind checkApprover(BiConsumer<Content, Staff> check) {
            return new OrderKind(name, role, approverRole, openFor, notes, onEnded, check);
        }
    }

    /** An order; empty if the service has not filed its calls, or they are erased. Needs no database. */
    Optional<Content> find(Hash order);

    /** Returns the on-chain state of an order or draft, even if its calls are unknown. Needs no database. */
    Optional<Summary> summary(Hash order);

    /** Returns the orders of all kinds that a second person has yet to approve. Needs no database. */
    List<Summary> awaitingApproval();

    /** Whether the {@link OrderKind#approverCheck} of an order's kind accepts a person. */
    boolean passesApproverCheck(Summary order, Hash person);

    /** Returns the signed, unfinished orders of a kind. Needs no database. */
    List<Content> open(OrderKind kind);
}
