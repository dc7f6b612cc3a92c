package org.tallystick.internal.execution;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.contract.Contract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * A hash of what a contract does: its id, version, records and fields, and the {@link ClassDigest code} of its class and of
 * every class that this refers to, directly or not. The JDK and this library are left out: they promise the same behaviour
 * in each version.
 */
public final class ContractFingerprint {
    private static final int MAX_CLASSES = 2_000;
    private static final Pattern LEFT_OUT = Pattern.compile(
            "(java|javax|jdk|sun|org/slf4j|org/tallystick/(api|codec|contract|crypto|model|proof|schema|spi)"
                    + "|org/tallystick/internal/(codec|contract|crypto|runtime|schema|text))/.*");
    private static final Set<Class<?>> PLAIN = Set.of(
            Boolean.class,
            Integer.class,
            Long.class,
            String.class,
            Instant.class,
            Duration.class,
            Amount.class,
            Hash.class,
            AccountId.class,
            PublicKey.class,
            ContractId.class);
    private static final ClassValue<String> CODE = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return code(type);
        }
    };

    private ContractFingerprint() {}

    /** @throws IllegalArgumentException when a class file or a field cannot be read */
    public static Hash of(Contract<?> contract) {
        String records = contract.asRecords()
                .map(recordContract ->
                        recordContract.codec().schema().withoutLabels().toJson())
                .orElse("");
        return Sha256.hash(Bytes.utf8(
                String.join("\n", contract.id().name(), "" + contract.version(), CODE.get(contract.getClass()), records)
                        + fields(contract)));
    }

    /** What the constructor was given: nodes with other settings would compute other results. */
    private static String fields(Object object) {
        SortedMap<String, String> values = new TreeMap<>();
        for (Class<?> type = object.getClass();
                !LEFT_OUT.matcher(type.getName().replace('.', '/')).matches();
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && field.getType() != StateMap.class
                        && field.getType() != StateValue.class) {
                    try {
                        field.setAccessible(true);
                        values.put(type.getName() + "." + field.getName(), value(field.get(object), field));
                    } catch (IllegalAccessException | InaccessibleObjectException e) {
                        throw new IllegalArgumentException("the package of " + type.getName() + " must be open", e);
                    }
                }
            }
        }
        return values.isEmpty() ? "" : values.toString();
    }

    private static String value(Object value, Field field) {
        if (value instanceof List<?> list) {
            return list.stream().map(item -> value(item, field)).toList().toString();
        } else if (value instanceof Enum<?> constant) {
            return CODE.get(constant.getDeclaringClass()) + constant.name();
        } else if (value instanceof Bytes bytes) {
            return bytes.toHex();
        } else if (value != null && PLAIN.contains(value.getClass())) {
            return value.toString().length() + ":" + value;
        }
        throw new IllegalArgumentException("a fingerprint cannot cover the field " + field.getName() + " of "
                + field.getDeclaringClass().getName()
                + "; a released contract has only tables, numbers, texts, ids, times, enums and lists of these");
    }

    private static String code(Class<?> contract) {
        SortedMap<String, String> digests = new TreeMap<>();
        Deque<String> open = new ArrayDeque<>(List.of(contract.getName().replace('.', '/')));
        while (!open.isEmpty()) {
            String name = open.remove();
            if (!digests.containsKey(name) && !LEFT_OUT.matcher(name).matches()) {
                if (digests.size() == MAX_CLASSES) {
                    throw new IllegalArgumentException(
                            contract.getName() + " uses more than " + MAX_CLASSES + " classes");
                }
                digests.put(name, ClassDigest.of(name, other -> read(contract, other), open::add));
            }
        }
        return digests.toString();
    }

    private static byte[] read(Class<?> contract, String name) {
        try (InputStream in = contract.getClassLoader().getResourceAsStream(name + ".class")) {
            if (in == null) {
                throw new IOException("it is not on the class path");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the fingerprint of " + contract.getName() + " needs the file " + name + ".class: "
                            + e.getMessage(),
                    e);
        }
    }
}
