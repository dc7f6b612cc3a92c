package org.tallystick.relay;

import java.util.List;
import java.util.Map;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Outcome;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The outcome of an attempt to deliver an event.
 *
 * @param problem a human-readable description; empty if there is none
 */
record DeliveryOutcome(Kind kind, String problem) {
    /** The reverts that would affect any event, as {@code contract code}. */
    private static final List<String> COMMON_REVERTS = List.of(
            "access Stopped",
            "bridge ClientExpired",
            "bridge ClientFrozen",
            "bridge ProofRejected",
            "members StateQuotaExceeded");

    /** Any contract reverts with this code until the keepers have built its new index. */
    private static final String INDEX_NOT_READY = "index-not-ready";

    /** The only event-specific proof error: the target's record has changed a value, or cannot hold it. */
    private static final Outcome.Reverted OTHER_CLAIM =
            new BridgeContract().codec().reverted(new BridgeContract.ProofRejected(BridgeContract.Fault.OTHER_CLAIM));

    enum Kind {
        DELIVERED,
        /** The event was already accepted, or is addressed to another ledger. */
        REDUNDANT,
        /** The failure is specific to this event, so it is parked and the others continue. */
        REJECTED,
        /** The source node has pruned the event's block. */
        PRUNED,
        /** The failure blocks all events, or the outcome is unknown. */
        BLOCKED
    }

    static DeliveryOutcome of(Kind kind) {
        return new DeliveryOutcome(kind, "");
    }

    /** Classifies a result; the target's {@code schemas} are used to describe a revert. */
    static DeliveryOutcome of(SubmitResult result, Map<String, SchemaDecoder> schemas) {
        if (result instanceof SubmitResult.Rejected rejected) {
            Rejection.Reason reason = rejected.rejection().reason();
            boolean isOwn = reason == Rejection.Reason.BAD_CALL || reason == Rejection.Reason.TOO_LARGE;
            return new DeliveryOutcome(
                    isOwn ? Kind.REJECTED : Kind.BLOCKED, rejected.rejection().message());
        }
        if (!(result instanceof SubmitResult.Final ended)) {
            return new DeliveryOutcome(Kind.BLOCKED, "a call has not become final: " + result);
        }
        Outcome outcome = ended.receipt().outcome();
        if (outcome instanceof Outcome.Failed failed) {
            return new DeliveryOutcome(Kind.REJECTED, "the call has failed: " + failed.cause());
        }
        return outcome instanceof Outcome.Reverted reverted ? of(reverted, schemas) : of(Kind.DELIVERED);
    }

    private static DeliveryOutcome of(Outcome.Reverted reverted, Map<String, SchemaDecoder> schemas) {
        String code = reverted.contract().name() + " " + reverted.code();
        if (code.equals("bridge AlreadyAccepted")) {
            return of(Kind.REDUNDANT);
        }
        boolean isCommon = COMMON_REVERTS.contains(code) || reverted.code().equals(INDEX_NOT_READY);
        Kind kind = isCommon && !reverted.equals(OTHER_CLAIM) ? Kind.BLOCKED : Kind.REJECTED;
        String plain = code + reverted.message().map(": "::concat).orElse("");
        SchemaDecoder decoder = schemas.get(reverted.contract().name());
        try {
            return new DeliveryOutcome(kind, decoder == null ? plain : decoder.describe(reverted, "en"));
        } catch (MalformedException noRecord) {
            return new DeliveryOutcome(kind, plain);
        }
    }
}
