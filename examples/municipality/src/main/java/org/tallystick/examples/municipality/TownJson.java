package org.tallystick.examples.municipality;

import java.time.Instant;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.schema.ValueJson;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** JSON as the pages read it: ids in hexadecimal, amounts as numbers. Only an {@code Optional} may be missing. */
public final class TownJson {
    /** Thread-safe. */
    public static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(module())
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private TownJson() {}

    private static SimpleModule module() {
        SimpleModule module = new SimpleModule();
        scalar(module, Hash.class, Basic.HASH);
        scalar(module, AccountId.class, Basic.ACCOUNT);
        scalar(module, PublicKey.class, Basic.KEY);
        scalar(module, TransactionSignature.class, Basic.SIGNATURE);
        scalar(module, Instant.class, Basic.INSTANT);
        scalar(module, Amount.class, Basic.AMOUNT);
        return module;
    }

    private static <T> void scalar(SimpleModule module, Class<T> type, Basic basic) {
        module.addSerializer(type, new ValueSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializationContext context) {
                if (value instanceof Amount amount) {
                    out.writeNumber(amount.units());
                } else {
                    out.writeString((String) ValueJson.scalar(value));
                }
            }
        });
        module.addDeserializer(type, new ValueDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) {
                return type.cast(ValueJson.parse(basic, in.getString()));
            }
        });
    }
}
