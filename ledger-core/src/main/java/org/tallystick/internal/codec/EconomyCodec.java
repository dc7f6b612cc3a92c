package org.tallystick.internal.codec;

import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Economy.FirstBalance;

/** The canonical encoding of an economy, which ends a genesis that has one. */
public final class EconomyCodec {
    private static final int MAX_SYMBOL = 32;

    private EconomyCodec() {}

    public static void write(Economy economy, CanonicalWriter out) {
        out.text(economy.symbol()).u32(economy.balances().size());
        economy.balances()
                .forEach(balance ->
                        out.hash(balance.account().hash()).u64(balance.amount().units()));
        FeeTerms fees = economy.fees();
        out.u64(fees.minPrice())
                .u64(fees.maxPrice())
                .u32(fees.unitsPerByte())
                .u64(fees.targetUnitsPerSecond())
                .u64(fees.doublingMs());
        out.bytes32(Bytes.EMPTY); // the terms of staking
    }

    public static Economy read(CanonicalReader in) throws MalformedException {
        String symbol = in.text("symbol", MAX_SYMBOL);
        List<FirstBalance> balances = in.list(
                in.u32("number of first balances", Economy.MAX_BALANCES),
                reader -> new FirstBalance(new AccountId(reader.hash("account")), Amount.of(reader.u64("balance"))));
        FeeTerms fees = new FeeTerms(
                in.u64("least price"),
                in.u64("highest price"),
                in.u32("units per byte", Integer.MAX_VALUE),
                in.u64("target"),
                in.u64("doubling time"));
        in.bytes32("terms of staking", 0);
        Economy economy = new Economy(symbol, balances, fees);
        if (!economy.balances().equals(balances)) {
            throw new MalformedException("the first balances must ascend by account");
        }
        return economy;
    }
}
