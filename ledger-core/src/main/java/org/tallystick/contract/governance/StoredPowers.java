package org.tallystick.contract.governance;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.ValidatorSet;

/**
 * Stores the voting powers of the governance contract's two configurations. Its records have no field for them, so they use one
 * row outside its tables. The row is absent if every power has always been 1.
 */
final class StoredPowers {
    /** Stored in the library's reserved area of contract state, under a table number that no index uses. */
    static final Bytes KEY = new CanonicalWriter(2).u8(0).u8(0).toBytes();

    private StoredPowers() {}

    /** Removes the voting powers, for storage in the tables. */
    static LedgerConfig strip(LedgerConfig config) {
        return config.with(config.validators().withoutPowers());
    }

    /** Encodes the row for the active and the latest approved configuration; empty if neither has powers. */
    static Optional<Bytes> row(LedgerConfig before, LedgerConfig decided) {
        if (!before.validators().hasPowers() && !decided.validators().hasPowers()) {
            return Optional.empty();
        }
        CanonicalWriter out = new CanonicalWriter(256);
        for (ValidatorSet set : List.of(before.validators(), decided.validators())) {
            out.u64(set.epoch()).u16(set.size());
            set.powers().forEach(out::u64);
        }
        return Optional.of(out.toBytes());
    }

    /** Adds the powers to a stored configuration. A row that does not list its epoch is stale. */
    static LedgerConfig restore(LedgerConfig stored, StateReader state) {
        List<Long> powers =
                state.get(KEY).map(row -> powersOf(stored.epoch(), row)).orElse(List.of());
        return powers.isEmpty()
                ? stored
                : stored.with(
                        new ValidatorSet(stored.epoch(), stored.validators().validators(), powers));
    }

    private static List<Long> powersOf(long epoch, Bytes row) {
        CanonicalReader in = CanonicalReader.of(row);
        try {
            for (int i = 0; i < 2; i++) {
                long named = in.u64("epoch");
                List<Long> powers = in.list(in.u16("number of powers"), reader -> reader.u64("voting power"));
                if (named == epoch) {
                    return powers;
                }
            }
            return List.of();
        } catch (MalformedException e) {
            throw new IllegalStateException("the state holds voting powers that cannot be read", e);
        }
    }
}
