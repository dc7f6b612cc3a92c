package org.tallystick.jackson;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;

/** A contract with a field of each type. */
final class Shop extends RecordContract {
    sealed interface Payment {}

    record Cash(Amount amount) implements Payment {}

    record Voucher(Hash id) implements Payment {}

    record Coin(int cents) {}

    record Times(Instant at, LocalDate day, YearMonth month, Duration validFor) {}

    record Sell(
            long order,
            int count,
            boolean isGift,
            @MaxBytes(10) String note,
            @MaxBytes(100) Bytes label,
            Decimal weight,
            AccountId buyer,
            Validator witness,
            TransactionSignature signature,
            Times times,
            Payment payment,
            UUID reference,
            Set<String> tags,
            Map<Long, Decimal> prices,
            Map<Coin, Integer> coins,
            Optional<Decimal> discount,
            @MaxItems(3) List<Optional<Long>> parts)
            implements Call<Long> {}

    private final StateMap<Long, ShopStock> stock = table("stock", Long.class, ShopStock.class);

    Shop() {
        super("shop", 1);
        call(Sell.class, (sell, context) -> {
            stock.put(context, sell.order(), new ShopStock(sell.count()));
            return sell.order();
        });
    }
}
