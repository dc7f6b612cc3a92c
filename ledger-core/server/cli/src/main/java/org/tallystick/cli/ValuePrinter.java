package org.tallystick.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.schema.LabelRenderer;
import org.tallystick.internal.schema.Units;
import org.tallystick.internal.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * Formats values for people: as JSON, with the names of accounts and assets, amounts such as {@code 12.50 EUR}, and text in place
 * of the bytes that are text. An instance serves one command.
 */
final class ValuePrinter {
    private final RunningNode node;
    private final AccountNames accounts;
    private final AssetNames assets;

    ValuePrinter(RunningNode node) {
        this.node = node;
        this.accounts = AccountNames.of(node);
        this.assets = new AssetNames(node.ledger(), accounts);
    }

    /** Formats a value as one line of JSON, as it is. Repeated spaces are escaped, as padding could push text to a line's start. */
    static String json(FieldType type, Object value) {
        return JsonText.compact(ValueJson.write(type, value)).replaceAll("(?<= ) ", "\\\\u0020");
    }

    /** Formats a call, an event or a reason as its name, followed by its fields as they are. */
    static String plain(RecordValue record) {
        return record.type().name() + (record.values().isEmpty() ? "" : " " + json(record.type(), record));
    }

    AccountNames accounts() {
        return accounts;
    }

    AssetNames assets() {
        return assets;
    }

    /** Like {@link #plain}, with names and units. */
    String format(RecordValue record) {
        return plain((RecordValue) new Substitution(false).apply(record, null, null));
    }

    /**
     * Returns a result or a table's value for display. It keeps its structure, but some scalars become text.
     *
     * @param key the query or the key, which names the asset of a balance in {@code token}
     */
    Object shown(ContractId contract, Object key, Object value) {
        if (contract.equals(TokenContract.ID) && value instanceof Amount amount && key instanceof RecordValue record) {
            return amount.isUnlimited() ? amount : tokens(amount, record, "asset");
        }
        return new Substitution(false).apply(value, null, null);
    }

    /** Returns the text of a revert: its declared reason, or else its message. */
    String reason(Outcome.Reverted why, boolean withNames) {
        return declaredReason(why, withNames)
                .or(why::message)
                .orElse("contract " + why.contract() + " gave no message");
    }

    /** Returns the text of a revert; empty unless the contract's schema declares its reason. */
    Optional<String> declaredReason(Outcome.Reverted why, boolean withNames) {
        SchemaDecoder decoder =
                node.ledger().state().schemas().get(why.contract().name());
        if (decoder == null) {
            return Optional.empty();
        }
        try {
            RecordValue reason = decoder.reason(why);
            if (decoder.schema().label(reason.type().name(), "en").isEmpty()) {
                return Optional.of(withNames ? format(reason) : plain(reason));
            }
            RecordValue shown = withNames ? (RecordValue) new Substitution(true).apply(reason, null, null) : reason;
            return Optional.of(new LabelRenderer(decoder.schema(), "en", assets::unitOf).of(shown));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private String tokens(Amount amount, RecordValue owner, String assetPath) {
        return Units.showTokens(amount.units(), owner, assetPath, assets::unitOf, "en");
    }

    /** A name that a label shows without the quotation marks of a text. */
    private record Name(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** Replaces the scalars in a value. */
    private final class Substitution {
        private final boolean isForLabel; // a label formats amounts itself, and needs the ids of their assets

        Substitution(boolean isForLabel) {
            this.isForLabel = isForLabel;
        }

        /** The owner and its field that contain the value are null at the root. */
        Object apply(Object value, RecordValue owner, RecordType.Field field) {
            if (value instanceof Optional<?> optional) {
                return optional.map(present -> apply(present, owner, field));
            } else if (value instanceof Collection<?> items) {
                return items.stream().map(item -> apply(item, owner, field)).toList();
            } else if (value instanceof Map<?, ?> map) {
                Map<Object, Object> entries = new LinkedHashMap<>();
                map.forEach((key, item) -> entries.put(apply(key, null, null), apply(item, owner, field)));
                return entries;
            } else if (value instanceof RecordValue record) {
                List<Object> values = new ArrayList<>();
                for (RecordType.Field member : record.type().fields()) {
                    values.add(apply(record.values().get(values.size()), record, member));
                }
                return new RecordValue(record.type(), values);
            } else if (value instanceof AccountId account) {
                return new Name(accounts.show(account));
            }
            return isForLabel || owner == null ? value : scalar(value, owner, field);
        }

        private Object scalar(Object value, RecordValue owner, RecordType.Field field) {
            Optional<String> assetPath = field.unit().flatMap(Units::assetPath);
            if (value instanceof Amount amount && assetPath.isPresent() && !amount.isUnlimited()) {
                return tokens(amount, owner, assetPath.get());
            } else if (value instanceof Hash id && ValueParser.namesAsset(owner.type(), field)) {
                return assets.show(id);
            } else if (value instanceof Bytes bytes && isText(bytes)) {
                return ValueParser.TEXT_PREFIX + bytes.toUtf8();
            }
            return value;
        }
    }

    private static boolean isText(Bytes bytes) {
        String text = bytes.toUtf8();
        return !text.isEmpty()
                && Bytes.utf8(text).equals(bytes)
                && SafeText.line(text).equals(text);
    }
}
