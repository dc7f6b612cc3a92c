package org.example.invoices;

import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.MaxBytes;

/** A contract with dates, rates and indexes. Its second version adds an index. */
public abstract class Invoices extends RecordContract {
    public enum Region {
        NORTH,
        SOUTH
    }

    public record InvoiceId(Region region, long number) {}

    public sealed interface Invoice {}

    public record Open(@MaxBytes(8) String debtor, Optional<LocalDate> due) implements Invoice {}

    public record Paid(@MaxBytes(8) String debtor) implements Invoice {}

    public record Put(InvoiceId id, Invoice invoice) implements Call<Void> {}

    public record Remove(InvoiceId id) implements Call<Void> {}

    /** A pagination cursor. */
    public record Cursor(InvoiceId id, LocalDate due) {}

    public record DueIn(Region region, Optional<Cursor> after, int max) implements Query<List<InvoiceId>> {}

    public record DueFrom(Region region, LocalDate day) implements Query<List<InvoiceId>> {}

    public record Quote(Amount net, Decimal rate, Duration term) implements Call<Quoted> {}

    public record Quoted(Amount tax, LocalDate day, YearMonth month, Instant payBefore) {}

    public record DateOf(Instant instant) implements Query<LocalDate> {}

    final StateMap<InvoiceId, Invoice> invoices = table("invoices", InvoiceId.class, Invoice.class);
    private final StateMap.Index<InvoiceId, Invoice> byDue = index(invoices, "key.region", "value.due");

    Invoices(int version) {
        super("invoices", version);
        voidCall(Put.class, (put, context) -> invoices.put(context, put.id(), put.invoice()));
        voidCall(Remove.class, (remove, context) -> invoices.remove(context, remove.id()));
        call(
                Quote.class,
                (quote, context) -> new Quoted(
                        quote.net().times(quote.rate(), RoundingMode.HALF_UP),
                        context.today(),
                        YearMonth.from(context.today()),
                        context.startOf(context.today().plusDays(quote.term().toDays()))));
        query(DateOf.class, (query, state) -> state.dateOf(query.instant()));
        query(DueIn.class, this::dueIn);
        query(
                DueFrom.class,
                (query, state) -> ids(byDue.entries(state)
                        .under(query.region())
                        .from(query.region(), query.day())
                        .first(StateMap.MAX_LIST)));
    }

    private List<InvoiceId> dueIn(DueIn query, StateReader state) {
        var slice = byDue.entries(state).under(query.region());
        if (query.after().isPresent()) {
            Cursor last = query.after().get();
            slice = slice.after(last.id(), query.region(), last.due());
        }
        return ids(slice.first(query.max()));
    }

    static List<InvoiceId> ids(List<StateMap.Entry<InvoiceId, Invoice>> entries) {
        return entries.stream().map(StateMap.Entry::key).toList();
    }

    /** Lists by the day on which an invoice is due. */
    public static final class First extends Invoices {
        public First() {
            super(1);
        }
    }

    /** Also lists by debtor. */
    public static final class Second extends Invoices {
        public record Fill(int max) implements Call<Boolean> {}

        public record OfDebtor(@MaxBytes(8) String debtor) implements Query<List<InvoiceId>> {}

        public record LastOf(@MaxBytes(8) String debtor) implements Query<Optional<InvoiceId>> {}

        private final StateMap.Index<InvoiceId, Invoice> byDebtor = index(invoices, "value.debtor");

        public Second() {
            super(2);
            call(Fill.class, (fill, context) -> byDebtor.fill(context, fill.max()));
            query(
                    OfDebtor.class,
                    (query, state) ->
                            ids(byDebtor.entries(state).under(query.debtor()).first(StateMap.MAX_LIST)));
            query(
                    LastOf.class,
                    (query, state) ->
                            byDebtor.entries(state).under(query.debtor()).last().map(StateMap.Entry::key));
        }
    }
}
