package org.tallystick.contract;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * A {@link Personal} record as a field of a call. The caller makes it with {@link #of}; sending the call deposits it, after which
 * it has only its {@link #commitment()}. That is also all that the contract sees. Safe for use by several threads.
 */
public final class Attachment<T extends Record> {
    private volatile Optional<Undeposited> draft;
    private volatile Deposit deposit;

    /** What the caller has given; by default the subject is the sender, and the organisation that of its node. */
    public record Undeposited(
            Record value, Optional<AccountId> subject, Optional<String> organisation, Optional<Hash> replaces) {
        /** Without the value, which must not reach a log. */
        @Override
        public String toString() {
            return value.getClass().getSimpleName();
        }
    }

    Attachment(Deposit deposit) {
        deposited(deposit);
    }

    private Attachment(Undeposited draft) {
        this.draft = Optional.of(draft);
    }

    /**
     * Makes an attachment that is not yet deposited.
     *
     * @throws IllegalArgumentException unless the record is marked {@link Personal} and all its fields have possible
     *     types
     */
    public static <T extends Record> Attachment<T> of(T value) {
        PersonalCodec.of(value.getClass()); // rejects an impossible record now, not when the call is sent
        return new Attachment<>(new Undeposited(value, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /** The same about another person than the sender. Use an account made for this purpose: its id stays on the ledger. */
    public Attachment<T> about(AccountId subject) {
        return with(old -> new Undeposited(old.value(), Optional.of(subject), old.organisation(), old.replaces()));
    }

    /** The same with another responsible organisation than that of the sender's node. */
    public Attachment<T> keptFor(String organisation) {
        return with(old -> new Undeposited(old.value(), old.subject(), Optional.of(organisation), old.replaces()));
    }

    /** The same as the newer version of an attachment of this kind, class and person. */
    public Attachment<T> replacing(Hash older) {
        return with(old -> new Undeposited(old.value(), old.subject(), old.organisation(), Optional.of(older)));
    }

    private Attachment<T> with(UnaryOperator<Undeposited> change) {
        return new Attachment<>(
                draft.map(change).orElseThrow(() -> new IllegalStateException("it has been deposited")));
    }

    /** What the caller has given; empty once the attachment has been deposited. */
    public Optional<Undeposited> draft() {
        return draft;
    }

    /** For the node, when it has collected custody; forgets the value. */
    public synchronized void deposited(Deposit made) {
        if (deposit == null) { // the first deposit stays, as a call may have been sent with it
            deposit = made;
        }
        draft = Optional.empty();
    }

    /** What the ledger has of it; throws {@link IllegalStateException} until the call has been sent. */
    public Deposit deposit() {
        if (deposit == null) {
            throw new IllegalStateException(
                    "an attachment has no commitment until AccountClient.call has deposited it");
        }
        return deposit;
    }

    /** Its id, for a contract to keep and a reader to ask for. */
    public Hash commitment() {
        return deposit().commitment();
    }

    /** Visits the attachments in a call, with the record that each is declared to hold. */
    static void find(Object value, FieldType type, BiConsumer<Attachment<?>, String> visitor) {
        if (value instanceof Attachment<?> found) {
            visitor.accept(found, ((RecordType) type).name());
        } else if (type instanceof FieldType.Maybe maybe) {
            ((Optional<?>) value).ifPresent(present -> find(present, maybe.of(), visitor));
        } else if (type instanceof FieldType.Sequence list) {
            ((List<?>) value).forEach(item -> find(item, list.of(), visitor));
        } else if (type instanceof FieldType.Variant variant) {
            variant.options().stream()
                    .filter(option -> option.name().equals(value.getClass().getSimpleName()))
                    .forEach(option -> find(value, option, visitor));
        } else if (type instanceof RecordType record) {
            RecordComponent[] components = value.getClass().getRecordComponents();
            for (int i = 0; i < components.length; i++) {
                Object field = PersonalCodec.get(components[i], value);
                find(field, record.fields().get(i).type(), visitor);
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Attachment<?> that && deposit != null && deposit.equals(that.deposit));
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(deposit);
    }

    @Override
    public String toString() {
        return "attachment "
                + draft.map(Undeposited::toString).orElseGet(() -> commitment().toHex());
    }
}
