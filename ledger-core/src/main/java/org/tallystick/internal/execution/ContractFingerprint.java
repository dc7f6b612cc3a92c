package org.tallystick.internal.execution;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A hash of what a contract does: its id, version and records, and the {@link ClassDigest code} of its class and of every class
 * that this refers to, directly or not. The JDK and this library are left out: they promise the same behaviour in each version.
 */
public final class ContractFingerprint {
    private static final int MAX_CLASSES = 2_000;
    private static final Pattern LEFT_OUT = Pattern.compile(
            "(java|javax|jdk|sun|org/slf4j|org/tallystick/(api|codec|contract|crypto|model|proof|schema|spi))/.*");
    private static final ClassValue<String> CODE = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return code(type);
        }
    };

    private ContractFingerprint() {}

    /** @throws IllegalArgumentException when a class file cannot be read */
    public static Hash of(Contract<?> contract) {
        String records = contract.asRecords()
                .map(one -> one.records().schema().withoutLabels().toJson())
                .orElse("");
        return Sha256.hash(Bytes.utf8(String.join(
                "\n", contract.id().name(), "" + contract.version(), CODE.get(contract.getClass()), records)));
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
