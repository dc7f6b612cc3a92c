package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Writes a record's compact JSON. Messages are identified by hash, so the output must be byte-exact. */
public final class RecordJson {
    /** The version of the protocol. */
    public static final int VERSION = 1;

    /** The name of the group. */
    public static final String GROUP = "Ed25519";

    private static final String BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int HASH_BITS = 256;
    private static final int BITS_PER_DIGIT = 6;

    private RecordJson() {}

    /**
     * Encodes the election exactly as it is hashed and stored.
     *
     * @throws IllegalArgumentException if a text has a control character
     */
    public static String election(String uuid, String name, String description, Bytes key, List<Question> questions) {
        return "{\"version\":" + VERSION + ",\"description\":" + string(description) + ",\"name\":" + string(name)
                + ",\"group\":\"" + GROUP + "\",\"public_key\":" + point(key) + ",\"questions\":"
                + array(questions.stream().map(RecordJson::question).toList()) + ",\"uuid\":" + string(uuid) + "}";
    }

    private static String question(Question question) {
        return "{\"answers\":"
                + array(question.options().stream().map(RecordJson::string).toList())
                + (question.blank() ? ",\"blank\":true" : "") + ",\"min\":" + question.min() + ",\"max\":"
                + question.max() + ",\"question\":" + string(question.text()) + "}";
    }

    /** A list of points, such as the public credentials. */
    public static String points(List<Bytes> points) {
        return array(points.stream().map(RecordJson::point).toList());
    }

    /** Encodes the encrypted tally from each choice's alpha and beta. */
    public static String tally(List<Question> questions, Bytes tally) {
        return byQuestion(questions, ciphertexts(Words.split(tally)));
    }

    /** Encodes the result from the per-choice counts. */
    public static String result(List<Question> questions, List<Long> counts) {
        List<String> numbers = new ArrayList<>();
        for (long count : counts) {
            numbers.add(String.valueOf(count));
        }
        return "{\"result\":" + byQuestion(questions, numbers) + "}";
    }

    /** Encodes per-choice items as nested arrays, one per question. */
    static String byQuestion(List<Question> questions, List<String> items) {
        return array(split(questions, items).stream().map(RecordJson::array).toList());
    }

    /** Groups per-choice items by question. */
    public static <T> List<List<T>> split(List<Question> questions, List<T> items) {
        List<List<T>> lists = new ArrayList<>();
        int first = 0;
        for (Question question : questions) {
            lists.add(items.subList(first, first + question.choices()));
            first += question.choices();
        }
        return List.copyOf(lists);
    }

    /** Encodes each consecutive (alpha, beta) pair as one item. */
    static List<String> ciphertexts(List<Bytes> points) {
        List<String> items = new ArrayList<>();
        for (int i = 0; i < points.size(); i += 2) {
            items.add("{\"alpha\":" + point(points.get(i)) + ",\"beta\":" + point(points.get(i + 1)) + "}");
        }
        return items;
    }

    /** Joins JSON-encoded items into an array. */
    public static String array(List<String> items) {
        StringBuilder json = new StringBuilder("[");
        for (String item : items) {
            json.append(json.length() == 1 ? "" : ",").append(item);
        }
        return json.append(']').toString();
    }

    /** A point. */
    public static String point(Bytes point) {
        return "\"" + point.toHex() + "\"";
    }

    /**
     * Encodes a JSON string.
     *
     * @throws IllegalArgumentException if it contains a control character, since implementations escape those differently
     */
    public static String string(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character < ' ' || character == 0x7f) {
                throw new IllegalArgumentException("a text of a poll has no control characters");
            }
            if (character == '"' || character == '\\') {
                json.append('\\');
            }
            json.append(character);
        }
        return json.append('"').toString();
    }

    /** The SHA-256 of a text. */
    public static Hash hash(String text) {
        return Sha256.hash(Bytes.utf8(text));
    }

    /** Encodes a hash as unpadded Base64, the format of fingerprints and trackers. */
    public static String base64(Hash hash) {
        StringBuilder text = new StringBuilder();
        for (int first = 0; first < HASH_BITS; first += BITS_PER_DIGIT) {
            int digit = 0;
            for (int bit = first; bit < first + BITS_PER_DIGIT; bit++) {
                digit = 2 * digit + (bit < HASH_BITS ? hash.bit(bit) : 0);
            }
            text.append(BASE64.charAt(digit));
        }
        return text.toString();
    }
}
