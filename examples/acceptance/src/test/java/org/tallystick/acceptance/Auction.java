package org.tallystick.acceptance;

import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Uses more of the JDK than the example contracts do: it reads state inside streams, sorts, builds texts and counts days. */
public final class Auction extends RecordContract {
    public static final int LOTS = 12;

    public record Bid(int lot, Amount amount, LocalDate delivery) implements Call<Void> {}

    /** Returns a text on the highest bids among the first lots that have one. */
    public record Report(int lots) implements Call<String> {}

    public record Offer(AccountId bidder, Amount amount, LocalDate delivery) {}

    private final StateMap<Integer, Offer> offers = table("offers", Integer.class, Offer.class);

    public Auction() {
        super("auction", 1);
        voidCall(Bid.class, (bid, context) -> {
            Amount withTax = bid.amount().times(121, 100, RoundingMode.HALF_EVEN);
            offers.put(context, bid.lot(), new Offer(context.sender(), withTax, bid.delivery()));
        });
        call(Report.class, this::report);
    }

    private String report(Report report, CallContext context) {
        List<Offer> highest = IntStream.range(0, LOTS)
                .filter(lot -> offers.get(context, lot).isPresent())
                .mapToObj(lot -> offers.get(context, lot).orElseThrow())
                .limit(report.lots())
                .sorted(Comparator.comparing(Offer::amount).reversed().thenComparing(Offer::delivery))
                .toList();
        SortedMap<AccountId, Long> days = new TreeMap<>();
        highest.forEach(offer ->
                days.merge(offer.bidder(), ChronoUnit.DAYS.between(context.today(), offer.delivery()), Long::sum));
        List<String> lines = highest.stream()
                .map(offer -> offer.amount() + " on " + offer.delivery().getDayOfWeek() + " " + offer.delivery())
                .toList();
        long daysOfFirst = days.values().stream().findFirst().orElse(0L);
        return String.join(", ", lines) + " after " + daysOfFirst;
    }
}
