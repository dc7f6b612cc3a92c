package org.tallystick.contracts.poll.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.model.Bytes;

/** Reads and joins binary messages, which are big-endian points and scalars of {@value #SIZE} bytes each. */
public final class Words {
    /** The bytes of a word. */
    public static final int SIZE = 32;

    private Words() {}

    /** Whether a message has exactly this number of words. */
    public static boolean has(Bytes message, int count) {
        return message.size() == (long) count * SIZE;
    }

    /** The word with an index, counted from 0. */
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

    /** All words of a message. */
    public static List<Bytes> split(Bytes message) {
        return range(message, 0, message.size() / SIZE);
    }

    /** The message of these parts. */
    public static Bytes join(List<Bytes> parts) {
        CanonicalWriter message = new CanonicalWriter(parts.size() * SIZE);
        for (Bytes part : parts) {
            message.raw(part);
        }
        return message.toBytes();
    }

    /** Decodes words; empty if one is no element of the group. */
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

    /** Decodes a public key; empty for the identity too, whose private key is known to all. */
    public static Optional<Element> publicKey(Group group, Bytes word) {
        return group.element(word).filter(key -> !key.isIdentity());
    }

    /** Points as the hash of a proof takes them: in hexadecimal, with commas between them. */
    public static String text(List<Bytes> points) {
        StringBuilder text = new StringBuilder();
        for (Bytes point : points) {
            text.append(text.length() == 0 ? "" : ",").append(point.toHex());
        }
        return text.toString();
    }
}
