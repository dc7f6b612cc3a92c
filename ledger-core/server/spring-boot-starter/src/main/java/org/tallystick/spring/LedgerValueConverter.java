package org.tallystick.spring;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;

/** Converts the ledger's value types to and from the text of a path variable, request parameter or header. */
final class LedgerValueConverter implements GenericConverter {
    @Override
    public Set<ConvertiblePair> getConvertibleTypes() {
        return ValueJson.TEXT_TYPES.stream()
                .flatMap(type ->
                        Stream.of(new ConvertiblePair(String.class, type), new ConvertiblePair(type, String.class)))
                .collect(Collectors.toSet());
    }

    /** An empty text is an absent value, as it is for Spring's numbers. */
    @Override
    public Object convert(Object source, TypeDescriptor sourceType, TypeDescriptor targetType) {
        if (!(source instanceof String text)) {
            return ValueJson.scalar(source);
        }
        Class<?> type = targetType.getType();
        return text.isEmpty() && type != Bytes.class ? null : ValueJson.parse(type, text);
    }
}
