package org.tallystick.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.Asset;
import org.tallystick.internal.schema.Units;
import org.tallystick.internal.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/**
 * Converts between amounts as users write them, such as {@code 12.50}, and a token's smallest units. It applies to the fields whose
 * unit names an asset, and reads the assets from the node's own state. An instance serves one command.
 */
final class TokenAmounts {
    private static final String UNITS = "units";

    private final Ledger ledger;
    private final Supplier<AccountId> sender;
    private final Map<Hash, Optional<Asset>> assets = new HashMap<>();

    /** Creates a converter for the calls of a sender, whose assets {@code Issue} names by their symbols. */
    TokenAmounts(Ledger ledger, Supplier<AccountId> sender) {
        this.ledger = ledger;
        this.sender = sender;
    }

    /** Creates a converter for queries and results, which have no sender. */
    TokenAmounts(Ledger ledger) {
        this(ledger, () -> new AccountId(Hash.ZERO));
    }

    /** Returns an asset's unit for labels; empty if it does not exist. */
    Optional<String> unitOf(Hash id) {
        return asset(id).map(asset -> Units.ofToken(asset.symbol(), asset.decimals()));
    }

    private Optional<Asset> asset(Hash id) {
        return assets.computeIfAbsent(
                id,
                unknown -> ledger.state().schemas().containsKey(TokenContract.ID.name())
                        ? ledger.query(new TokenContract.AssetOf(id)).join()
                        : Optional.empty());
    }

    /**
     * Replaces the amounts among a call's arguments with their smallest units. Remembers an asset that the call creates, for the
     * later calls of the same transaction.
     *
     * @param given the arguments by path, such as {@code .terms.price}
     * @throws IllegalArgumentException if an amount is malformed or ambiguous
     */
    void toUnits(ContractId contract, RecordType call, Map<String, String> given) {
        String symbol = given.get(".symbol");
        String decimals = given.get(".decimals");
        if (contract.equals(TokenContract.ID) && symbol != null && decimals != null) {
            var create = new TokenContract.CreateAsset(
                    symbol, (Integer) ValueJson.parse(FieldType.Basic.INT, decimals), Optional.empty());
            assets.put(
                    TokenContract.assetId(sender.get(), symbol),
                    Optional.of(new Asset(
                            sender.get(), symbol, create.decimals(), create.cap(), Amount.ZERO, Amount.ZERO)));
        }
        toUnits(contract, "", call, given);
    }

    private void toUnits(ContractId contract, String path, FieldType type, Map<String, String> given) {
        if (type instanceof FieldType.Maybe maybe) {
            toUnits(contract, path, maybe.of(), given);
        } else if (type == FieldType.Basic.ACCOUNT) {
            requireKnownContract(path, given.getOrDefault(path, ""));
        } else if (type instanceof RecordType record) {
            for (RecordType.Field field : record.fields()) {
                String at = path + "." + field.name();
                Optional<String> assetPath = field.unit().flatMap(Units::assetPath);
                if (assetPath.isPresent() && isAmount(field.type())) {
                    String named = given.getOrDefault(path + "." + assetPath.get(), "");
                    given.computeIfPresent(
                            at, (unused, text) -> toUnits(at.substring(1), text, assetNamed(contract, named)));
                } else {
                    toUnits(contract, at, field.type(), given);
                }
            }
        }
    }

    /** Tokens that are sent to a misspelt contract would be lost. */
    private void requireKnownContract(String path, String account) {
        if (account.startsWith(ContractCommands.CONTRACT_PREFIX)) {
            String name = account.substring(ContractCommands.CONTRACT_PREFIX.length());
            if (!ledger.state().schemas().containsKey(name)) {
                throw new IllegalArgumentException(path.substring(1) + ": the ledger has no contract " + name);
            }
        }
    }

    private static boolean isAmount(FieldType type) {
        return (type instanceof FieldType.Maybe maybe ? maybe.of() : type) == FieldType.Basic.AMOUNT;
    }

    /** Only in {@code token} does a symbol name an asset of the sender. */
    private Optional<Asset> assetNamed(ContractId contract, String idOrSymbol) {
        try {
            return asset(
                    contract.equals(TokenContract.ID) && idOrSymbol.length() != 2 * Hash.SIZE
                            ? TokenContract.assetId(sender.get(), idOrSymbol)
                            : (Hash) ValueJson.parse(FieldType.Basic.HASH, idOrSymbol));
        } catch (IllegalArgumentException malformed) { // reported with the field that names the asset
            return Optional.empty();
        }
    }

    private static String toUnits(String field, String text, Optional<Asset> asset) {
        if (text.matches("[0-9]+ ?" + UNITS)) {
            return text.replace(UNITS, "").strip();
        } else if (asset.isEmpty() && text.contains(".")) {
            throw new IllegalArgumentException(field + ": this node knows no such asset, and so not its decimals");
        } else if (asset.isEmpty() || text.equals(ValueJson.UNLIMITED)) {
            return text;
        } else if (asset.get().decimals() > 0 && text.matches("0*[1-9][0-9]*")) {
            throw new IllegalArgumentException(
                    field + ": " + text + " is ambiguous, since " + asset.get().symbol() + " has decimals; " + text
                            + ".0 means whole tokens, and " + text + UNITS + " the smallest units");
        }
        try {
            return asset.get().parse(text).toString();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a query's result or a table's value for display, with text such as {@code 12.50 EUR} in place of its amounts.
     *
     * @param key the query or the key, which names the asset of a balance in {@code token}
     */
    Object shown(ContractId contract, Object key, Object value) {
        boolean isBalance = contract.equals(TokenContract.ID) && value instanceof Amount;
        return isBalance && key instanceof RecordValue record
                ? shown(value, record, Optional.of("asset"))
                : shown(value, null, Optional.empty());
    }

    private Object shown(Object value, RecordValue owner, Optional<String> assetPath) {
        if (value instanceof Amount amount && assetPath.isPresent() && !amount.isUnlimited()) {
            return Units.showTokens(amount.units(), owner, assetPath.get(), this::unitOf, "en");
        } else if (value instanceof Optional<?> optional) {
            return optional.map(present -> shown(present, owner, assetPath));
        } else if (value instanceof List<?> items) {
            return items.stream().map(item -> shown(item, owner, assetPath)).toList();
        } else if (value instanceof RecordValue record) {
            List<Object> values = new ArrayList<>();
            for (RecordType.Field field : record.type().fields()) {
                values.add(shown(
                        record.values().get(values.size()), record, field.unit().flatMap(Units::assetPath)));
            }
            return new RecordValue(record.type(), values);
        }
        return value;
    }
}
