package org.tallystick.fuzz;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Small values of any field type, in the form that a {@link SchemaDecoder} encodes. */
final class SampleValues {
    private SampleValues() {}

    static RecordValue record(RecordType type) {
        return new RecordValue(
                type, type.fields().stream().map(field -> of(field.type())).toList());
    }

    static Object of(FieldType type) {
        if (type instanceof FieldType.Basic basic) {
            return basic(basic);
        } else if (type instanceof FieldType.Text) {
            return "a";
        } else if (type instanceof FieldType.Data) {
            return Bytes.utf8("a");
        } else if (type instanceof FieldType.Maybe maybe) {
            return Optional.of(of(maybe.of()));
        } else if (type instanceof FieldType.Sequence list) {
            return List.of(of(list.of()));
        } else if (type instanceof FieldType.SetOf set) {
            return Set.of(of(set.of()));
        } else if (type instanceof FieldType.MapOf map) {
            return Map.of(of(map.key()), of(map.value()));
        } else if (type instanceof FieldType.Choice choice) {
            return choice.values().get(0);
        }
        return record(
                type instanceof FieldType.Variant variant ? variant.options().get(0) : (RecordType) type);
    }

    private static Object basic(FieldType.Basic type) {
        return switch (type) {
            case NOTHING -> null;
            case LONG -> 1L;
            case INT -> 1;
            case BOOLEAN -> true;
            case AMOUNT -> Amount.of(1);
            case INSTANT -> Instant.parse("2030-01-01T00:00:00Z");
            case HASH -> SampleLedger.ASSET;
            case ACCOUNT -> SampleLedger.ACCOUNT;
            case KEY -> SampleLedger.SENDER.publicKey();
            case SIGNATURE ->
                new TransactionSignature(SampleLedger.SENDER.publicKey(), SampleLedger.SENDER.sign(new byte[0]));
            case DATE -> LocalDate.of(2030, 1, 1);
            case MONTH -> YearMonth.of(2030, 1);
            case DURATION -> Duration.ofDays(1);
            case DECIMAL -> Decimal.of(125, 1);
            case UUID -> new UUID(1, 2);
        };
    }
}
