package org.tallystick.contract;

import java.util.Objects;
import org.tallystick.model.Bytes;
import org.tallystick.model.MaxBytes;
import org.tallystick.schema.RecordType;
import org.tallystick.support.Experimental;

/**
 * A call field with a cross-chain event and its proof. The values are untrusted until verified with
 * {@link BridgeContext#accept}.
 *
 * <p>An event with a field {@code Hash destination} is valid only on the ledger with that chain id. Any other event can be
 * accepted on every ledger that tracks the source.
 *
 * @param ledger the name under which the source ledger is registered in the {@code bridge} contract
 * @param event a record with the same name and fields as the one that the source contract emits
 * @param index the event's zero-based index in its receipt
 * @param proof a proof file whose only claim is that receipt, as requested with {@code ProofRequest.receipt}
 */
public record Proven<T extends Event>(
        @Label(in = "nl", value = "grootboek") @MaxBytes(64) String ledger,
        @Label(in = "nl", value = "gebeurtenis") T event,
        @Label(in = "nl", value = "plaats") int index,

        @Label(in = "nl", value = "bewijs") @MaxBytes(MAX_PROOF)
        Bytes proof) {
    /** Maximum proof size, in bytes. */
    public static final int MAX_PROOF = 60_000;

    /** Rejects null. */
    public Proven {
        Objects.requireNonNull(ledger, "ledger");
        Objects.requireNonNull(event, "event");
        Objects.requireNonNull(proof, "proof");
    }

    /** Returns the event's record type; throws {@link IllegalArgumentException} if contracts do not support it. */
    @Experimental
    public RecordType eventType() {
        return CopiedRecord.typeOf(event.getClass());
    }

    /** Encodes the event's fields as in a receipt; throws {@link IllegalArgumentException} if a value does not fit its type. */
    public Bytes eventData() {
        return CopiedRecord.encode(event);
    }

    /** Compares the fields in declaration order, so that a contract pays the same on every JDK. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Proven<?> that
                && Objects.equals(ledger, that.ledger)
                && Objects.equals(event, that.event)
                && index == that.index
                && Objects.equals(proof, that.proof);
    }

    @Override
    public int hashCode() {
        return Objects.hash(ledger, event, index, proof);
    }
}
