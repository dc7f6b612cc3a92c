package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.model.Bytes;

/** Reads and joins binary messages, which are big-endian points and scalars of {@value #SIZE} bytes each. */
public final class Words {
    /** The word size in bytes. */
    public static final int SIZE = 32;

    private Words() {}

    /** Whether a message has exactly this number of words. */
    public static boolean has(Bytes message, int count) {
        return message.size() == (long) count * SIZE;
    }

    /** Returns the word at a zero-based index. */
    public static Bytes at(Bytes message, int index) {
        return message.slice(index * SIZE, SIZE);
    }

    /** Consecutive words. */
    public static List<Bytes> range(Bytes message, int first, int count) {
        List<Bytes> words = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            words.add(at(message, first + i));
        }
        return words;
    }

    /** Splits a message into words. */
    public static List<Bytes> split(Bytes message) {
        return range(message, 0, message.size() / SIZE);
    }

    /** Concatenates the parts into a message. */
    public static Bytes join(List<Bytes> parts) {
        CanonicalWriter message = new CanonicalWriter(parts.size() * SIZE);
        for (Bytes part : parts) {
            message.raw(part);
        }
        return message.toBytes();
    }

    /** Decodes words. Empty if any is not a group element. */
    public static Optional<List<Element>> elements(Group group, List<Bytes> words) {
        List<Element> elements = new ArrayList<>();
        for (Bytes word : words) {
            Optional<Element> element = group.element(word);
            if (element.isEmpty()) {
                return Optional.empty();
            }
            elements.add(element.orElseThrow());
        }
        return Optional.of(elements);
    }

    /** Decodes a public key. Also rejects the identity, whose private key is publicly known. */
    public static Optional<Element> publicKey(Group group, Bytes word) {
        return group.element(word).filter(key -> !key.isIdentity());
    }

    /** Formats points as hash input for a proof: comma-separated hexadecimal. */
    public static String text(List<Bytes> points) {
        StringBuilder text = new StringBuilder();
        for (Bytes point : points) {
            text.append(text.length() == 0 ? "" : ",").append(point.toHex());
        }
        return text.toString();
    }
}
