package org.tallystick.cli.internal.command;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.Asset;
import org.tallystick.internal.common.schema.FieldPath;
import org.tallystick.internal.common.schema.JsonValueReader.ScalarParser;
import org.tallystick.internal.common.schema.Units;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Parses values as users write them: accounts and assets by name, amounts such as {@code 12.50}, and bytes as text. An instance
 * serves one command.
 */
public final class ValueParser implements ScalarParser {
    /** Precedes text that is stored as UTF-8 in a field of bytes. */
    static final String TEXT_PREFIX = "text:";

    private static final String HEX_PREFIX = "hex:";
    private static final String UNITS = "units";

    private final AccountNames accounts;
    private final AssetNames assets;
    private final Supplier<Optional<AccountId>> sender;

    /** Creates a parser for the calls of a sender, whose assets {@code Issue} names by their symbols. */
    public ValueParser(RunningNode node, Supplier<Optional<AccountId>> sender) {
        this.accounts = AccountNames.of(node);
        this.assets = new AssetNames(node.ledger(), accounts);
        this.sender = sender;
    }

    /** Creates a parser for queries and keys, which have no sender. */
    public ValueParser(RunningNode node) {
        this(node, Optional::empty);
    }

    /** Whether the hashes in a field are assets: it is called {@code asset}, or the unit of another field refers to it. */
    public static boolean namesAsset(RecordType owner, RecordType.Field field) {
        return field.name().equals("asset")
                || owner.fields().stream()
                        .flatMap(other -> other.unit().flatMap(Units::assetPath).stream())
                        .anyMatch(field.name()::equals);
    }

    @Override
    public Object parse(FieldType type, String text) {
        if (type == FieldType.Basic.ACCOUNT) {
            return accounts.parse(text);
        } else if (type == FieldType.Basic.HASH) {
            return Ids.parse(text);
        } else if (type instanceof FieldType.Data && text.startsWith(TEXT_PREFIX)) {
            return Bytes.utf8(text.substring(TEXT_PREFIX.length()));
        } else if (type instanceof FieldType.Data && text.startsWith(HEX_PREFIX)) {
            return Bytes.fromHex(text.substring(HEX_PREFIX.length()));
        }
        return ValueJson.parse(type, text);
    }

    @Override
    public ScalarParser forField(RecordType owner, RecordType.Field field) {
        return namesAsset(owner, field) ? forAssets() : this;
    }

    /** Returns a parser that takes each hash for an asset. */
    public ScalarParser forAssets() {
        return new ScalarParser() {
            @Override
            public Object parse(FieldType type, String text) {
                return type == FieldType.Basic.HASH
                        ? assets.parse(text, sender.get())
                        : ValueParser.this.parse(type, text);
            }

            @Override
            public ScalarParser forField(RecordType owner, RecordType.Field field) {
                return ValueParser.this.forField(owner, field);
            }
        };
    }

    /** Rejects bytes that do not state their notation, since a word such as {@code cafe} is both text and hexadecimal. */
    public static void requireNotation(FieldType type, String text) {
        if (type instanceof FieldType.Data
                && !(text.isEmpty() || text.startsWith(TEXT_PREFIX) || text.startsWith(HEX_PREFIX))) {
            throw new IllegalArgumentException("the field holds bytes, so put " + TEXT_PREFIX + " before text, or "
                    + HEX_PREFIX + " before hexadecimal digits");
        }
    }

    /**
     * Replaces the amounts among a call's arguments with their smallest units. Remembers an asset that the call creates, for the
     * later calls of the same transaction.
     *
     * @param given the arguments by path, such as {@code .terms.price}
     * @throws IllegalArgumentException if an amount is malformed or ambiguous
     */
    public void toUnits(ContractId contract, RecordType call, Map<String, String> given) {
        String symbol = contract.equals(TokenContract.ID) ? given.get(".symbol") : null;
        if (symbol != null && given.containsKey(".decimals")) {
            assumeCreated(symbol, (Integer) ValueJson.parse(FieldType.Basic.INT, given.get(".decimals")));
        }
        toUnits(contract, "", call, given);
        if (symbol != null
                && ownAsset(symbol).filter(id -> assets.find(id).isEmpty()).isPresent()) {
            assumeCreated(symbol, 0); // by its first Issue
        }
    }

    private void assumeCreated(String symbol, int decimals) {
        var create = new TokenContract.CreateAsset(symbol, decimals, Optional.empty());
        sender.get()
                .ifPresent(issuer ->
                        assets.assume(new Asset(issuer, symbol, decimals, create.cap(), Amount.ZERO, Amount.ZERO)));
    }

    private void toUnits(ContractId contract, String path, FieldType type, Map<String, String> given) {
        if (type instanceof FieldType.Maybe maybe) {
            toUnits(contract, path, maybe.of(), given);
        } else if (type instanceof RecordType record) {
            for (RecordType.Field field : record.fields()) {
                String at = path + "." + field.name();
                Optional<String> assetPath = field.unit().flatMap(Units::assetPath);
                if (assetPath.isPresent() && isAmount(field.type()) && given.containsKey(at)) {
                    Optional<Asset> asset = assetAt(contract, record, path, assetPath.get(), given);
                    given.put(at, toUnits(at.substring(1), given.get(at), asset));
                } else {
                    toUnits(contract, at, field.type(), given);
                }
            }
        }
    }

    private static boolean isAmount(FieldType type) {
        return (type instanceof FieldType.Maybe maybe ? maybe.of() : type) == FieldType.Basic.AMOUNT;
    }

    /** Returns the asset that a unit refers to. A name is replaced by its id, so that amount and call use the same asset. */
    private Optional<Asset> assetAt(
            ContractId contract, RecordType owner, String path, String assetPath, Map<String, String> given) {
        String at = path + "." + assetPath;
        if (!given.containsKey(at)) {
            return Optional.empty();
        } else if (FieldPath.field(owner, assetPath).map(RecordType.Field::type).orElse(null)
                instanceof FieldType.Text) {
            // Only in token does a text name an asset, which is the sender's.
            return contract.equals(TokenContract.ID) ? ownAsset(given.get(at)).flatMap(assets::find) : Optional.empty();
        }
        try {
            Hash id = assets.parse(given.get(at), sender.get());
            given.put(at, id.toHex());
            return assets.find(id);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at.substring(1) + ": " + e.getMessage(), e);
        }
    }

    private Optional<Hash> ownAsset(String symbol) {
        Optional<AccountId> issuer = sender.get();
        try {
            return issuer.map(account -> TokenContract.assetId(account, symbol));
        } catch (IllegalArgumentException malformed) { // reported by the contract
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
}
