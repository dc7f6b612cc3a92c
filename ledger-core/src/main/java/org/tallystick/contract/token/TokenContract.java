package org.tallystick.contract.token;

import java.util.Objects;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.support.Experimental;

/**
 * The built-in token contract: accounts issue assets and transfer amounts. An account can issue only its own assets, since
 * an asset's id is derived from its issuer. The balances of an asset always add up to its supply.
 */
public final class TokenContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = new ContractId("token");

    /** The contract version. */
    public static final int VERSION = 1;

    private static final Bytes ASSET_TAG = Bytes.utf8("tallystick/asset");

    /**
     * Mints an amount of the sender's own asset, and returns the asset id. The first issue creates the asset.
     *
     * @param symbol an upper-case letter followed by at most 31 of A-Z, 0-9, '.', '-'
     * @param to who receives it
     * @param amount more than zero
     */
    @Label(in = "en", value = "Issue {amount} {symbol} to {to}.")
    @Label(in = "nl", value = "Geef {amount} {symbol} uit aan {to}.")
    public record Issue(@MaxBytes(32) String symbol, AccountId to, Amount amount) implements Call<Hash> {
        /** Checks symbol and amount. */
        public Issue {
            requireSymbol(symbol);
            requirePositive(amount);
        }
    }

    /**
     * Moves an amount from the sender to another account.
     *
     * @param asset see {@link #assetId}
     * @param to who receives it; need not have been seen before
     * @param amount more than zero
     * @param memo for the parties' own use; it is stored on-chain permanently, so it must contain no personal data
     */
    @Label(in = "en", value = "Transfer {amount} {asset} to {to}.")
    @Label(in = "nl", value = "Maak {amount} {asset} over naar {to}.")
    public record Transfer(
            Hash asset,
            AccountId to,
            Amount amount,
            @MaxBytes(1024) Bytes memo) implements Call<Void> {
        /** Checks the amount. */
        public Transfer {
            requirePositive(amount);
        }

        /** Without a memo. */
        public Transfer(Hash asset, AccountId to, Amount amount) {
            this(asset, to, amount, Bytes.EMPTY);
        }
    }

    /** Returns an account's balance; zero if it holds none or the asset does not exist. */
    public record BalanceOf(Hash asset, AccountId account) implements Query<Amount> {}

    /** Issuer, symbol and supply of an asset. */
    @Experimental
    public record AssetOf(Hash asset) implements Query<Optional<Asset>> {}

    /** An amount was minted; {@code supply} is the new total supply. */
    @Label(in = "en", value = "{sender} issued {amount} {asset} to {to}.")
    @Label(in = "nl", value = "{sender} gaf {amount} {asset} uit aan {to}.")
    @Experimental
    public record Issued(Hash asset, AccountId to, Amount amount, Amount supply) implements Event {}

    /** An amount was transferred. */
    @Label(in = "en", value = "{from} transferred {amount} {asset} to {to}.")
    @Label(in = "nl", value = "{from} maakte {amount} {asset} over naar {to}.")
    @Experimental
    public record Transferred(Hash asset, AccountId from, AccountId to, Amount amount) implements Event {}

    /** The asset was never issued. */
    @Label(in = "en", value = "Asset {asset} was never issued.")
    @Label(in = "nl", value = "Bezit {asset} is nooit uitgegeven.")
    @Experimental
    public record UnknownAsset(Hash asset) implements Reason {}

    /** An asset's stored metadata. */
    public record Asset(AccountId issuer, String symbol, Amount supply) {}

    /** Table key for a balance. */
    public record Holding(Hash asset, AccountId account) {}

    private final StateMap<Holding, Amount> balances = unorderedTable("balances", Holding.class, Amount.class);
    private final StateMap<Hash, Asset> assets = unorderedTable("assets", Hash.class, Asset.class);

    /** Creates the contract. Instances are stateless. */
    public TokenContract() {
        super(ID.name(), VERSION);
        labels("en", TokenLabels.ENGLISH);
        labels("nl", TokenLabels.DUTCH);
        call(Issue.class, this::issue);
        voidCall(Transfer.class, this::transfer);
        query(
                BalanceOf.class,
                (query, state) -> balances.get(state, new Holding(query.asset(), query.account()))
                        .orElse(Amount.ZERO));
        query(AssetOf.class, (query, state) -> assets.get(state, query.asset()));
    }

    /** Returns the balances table, for proofs. Zero balances have no entry. */
    public StateMap<Holding, Amount> balances() {
        return balances;
    }

    /** Returns the table of assets by id, for use in proofs. */
    public StateMap<Hash, Asset> assets() {
        return assets;
    }

    /**
     * Derives an asset id: SHA-256 of the ASCII string {@code tallystick/asset}, the issuer's account and the length-prefixed
     * symbol.
     *
     * @throws IllegalArgumentException if the symbol does not match the format specified by {@link Issue}
     */
    public static Hash assetId(AccountId issuer, String symbol) {
        requireSymbol(symbol);
        return Sha256.hash(new CanonicalWriter(96)
                .raw(ASSET_TAG)
                .hash(issuer.hash())
                .text(symbol)
                .toArray());
    }

    private Hash issue(Issue call, CallContext context) {
        AccountId issuer = context.sender();
        Hash asset = assetId(issuer, call.symbol());
        Amount before = assets.get(context, asset).map(Asset::supply).orElse(Amount.ZERO);
        Amount supply = before.plus(call.amount());
        assets.put(context, asset, new Asset(issuer, call.symbol(), supply));
        balances.update(context, new Holding(asset, call.to()), Amount.ZERO, call.amount()::plus);
        context.emit(new Issued(asset, call.to(), call.amount(), supply));
        return asset;
    }

    private void transfer(Transfer call, CallContext context) throws ContractRevert {
        Holding from = new Holding(call.asset(), context.sender());
        Amount balance = balances.get(context, from).orElse(Amount.ZERO);
        if (balance.isZero() && assets.get(context, call.asset()).isEmpty()) {
            throw new ContractRevert(new UnknownAsset(call.asset()));
        }
        // Debit the sender first, so that a self-transfer leaves the balance unchanged.
        Amount left = balance.minus(call.amount());
        if (left.isZero()) {
            balances.remove(context, from);
        } else {
            balances.put(context, from, left);
        }
        balances.update(context, new Holding(call.asset(), call.to()), Amount.ZERO, call.amount()::plus);
        context.emit(new Transferred(call.asset(), context.sender(), call.to(), call.amount()));
    }

    private static void requireSymbol(String symbol) {
        Objects.requireNonNull(symbol, "symbol");
        boolean good = !symbol.isEmpty() && symbol.length() <= 32 && isUpperCase(symbol.charAt(0));
        for (int i = 1; good && i < symbol.length(); i++) {
            char c = symbol.charAt(i);
            good = isUpperCase(c) || (c >= '0' && c <= '9') || c == '.' || c == '-';
        }
        if (!good) {
            throw new IllegalArgumentException("a symbol is an upper-case letter followed by at most 31 of A-Z, 0-9,"
                    + " '.', '-'; this is not: " + symbol);
        }
    }

    private static boolean isUpperCase(char c) {
        return c >= 'A' && c <= 'Z';
    }

    private static void requirePositive(Amount amount) {
        if (amount.isZero()) {
            throw new IllegalArgumentException("an amount must be positive");
        }
    }
}
