package org.tallystick.fuzz.sample;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.tallystick.contract.Added;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** A contract with every field type, and with the constructs that the class checker and the rewriter treat specially. */
public final class Inventory extends RecordContract {
    public record Settings(@MaxBytes(16) String site) {}

    public enum Grade {
        NEW,
        USED
    }

    public sealed interface Place {
        record Shelf(int row) implements Place {}

        record Lent(AccountId to, LocalDate until) implements Place {}
    }

    public record Item(
            @MaxBytes(32) String name,
            Grade grade,
            Place place,
            Decimal weight,
            @MaxItems(4) Set<UUID> parts,
            @Added Optional<Duration> warranty) {}

    public record Store(
            @MaxItems(4) List<Item> items,
            @MaxItems(4) Map<Long, Amount> prices,
            @MaxBytes(8) Bytes code,
            boolean isUrgent,
            Instant at,
            YearMonth month,
            Hash document,
            PublicKey key,
            TransactionSignature signature)
            implements Call<Long> {}

    public record Describe(@MaxBytes(32) String name) implements Query<String> {}

    public record Stored(long count) implements Event {}

    public record Empty() implements Reason {}

    private final StateMap<UUID, Item> items = table("items", UUID.class, Item.class);

    public Inventory() {
        this(new Settings("depot"));
    }

    public Inventory(Settings settings) {
        super("inventory", 1, settings);
        call(Store.class, this::store);
        query(
                Describe.class,
                (query, state) -> settings.site() + ": " + query.name().toUpperCase(Locale.ROOT));
    }

    private long store(Store call, CallContext context) throws ContractRevert {
        require(!call.items().isEmpty(), new Empty());
        Map<Grade, Long> counts = new HashMap<>();
        for (Item item :
                call.items().stream().sorted(Comparator.comparing(Item::name)).toList()) {
            long[] weights = {1, 2};
            counts.merge(
                    item.grade(),
                    weights[
                            switch (item.grade()) {
                                case NEW -> 0;
                                case USED -> 1;
                            }],
                    Long::sum);
            for (UUID part : item.parts()) {
                items.put(context, part, item);
            }
        }
        try {
            context.emit(new Stored(Math.multiplyExact(counts.size(), call.at().toEpochMilli())));
        } catch (ArithmeticException e) {
            return -1;
        }
        return counts.size();
    }
}
