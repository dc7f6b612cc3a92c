package org.tallystick.contract;

import java.util.Objects;
import org.tallystick.model.Bytes;
import org.tallystick.model.MaxBytes;
import org.tallystick.schema.RecordType;

/**
 * An event of another ledger with its proof, as a field of a call. Any sender can write any values here: they count only
 * after {@link CallContext#accept(Proven, String, String)}.
 *
 * <p>An event with a field {@code Hash destination} counts only on the ledger with that chain id. Any other event can be
 * accepted on every ledger that follows its own.
 *
 * @param ledger the name under which the governors have registered the other ledger in the contract {@code bridge}
 * @param event a record with the name and the form of the one that the other ledger's contract emits
 * @param index the event's place in its receipt, from 0
 * @param proof a proof file whose only claim is that receipt, as {@code ProofRequest.receipt} gives
 */
public record Proven<T extends Event>(
        @Label(in = "nl", value = "grootboek") @MaxBytes(64) String ledger,
        @Label(in = "nl", value = "gebeurtenis") T event,
        @Label(in = "nl", value = "plaats") int index,

        @Label(in = "nl", value = "bewijs") @MaxBytes(MAX_PROOF)
        Bytes proof) {
    /** The most bytes in a proof. */
    public static final int MAX_PROOF = 60_000;

    /** Rejects null. */
    public Proven {
        Objects.requireNonNull(ledger, "ledger");
        Objects.requireNonNull(event, "event");
        Objects.requireNonNull(proof, "proof");
    }

    /** The name and the fields of the event's record; throws {@link IllegalArgumentException} if no contract can have it. */
    public RecordType eventType() {
        return CopiedRecord.typeOf(event.getClass());
    }

    /** The event's fields as a receipt has them; throws {@link IllegalArgumentException} when a value does not fit. */
    public Bytes eventData() {
        return CopiedRecord.encode(event);
    }
}
