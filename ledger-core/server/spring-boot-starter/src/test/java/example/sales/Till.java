package example.sales;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;

/** Announces each sale. It keeps no table of sales, so a call that ran twice would show as two events. */
public final class Till extends RecordContract {
    public record Sell(long sale, long cents) implements Call<Void> {}

    public record Sold(long sale, long cents) implements Event {}

    public record NoPrice() implements Reason {}

    public Till() {
        super("till", 1);
        voidCall(Sell.class, (sell, context) -> {
            require(sell.cents() > 0, new NoPrice());
            context.emit(new Sold(sell.sale(), sell.cents()));
        });
    }
}
