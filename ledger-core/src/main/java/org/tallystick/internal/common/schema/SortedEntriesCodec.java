package org.tallystick.internal.common.schema;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;

/**
 * Encodes a map, or a set as a map without values: the entries are strictly ascending by their encoded keys.
 *
 * @param keys the codec of the keys of a map, or of the items of a set
 * @param values null for a set
 * @param hasRecordKeys whether decoding a key runs the constructor of a record
 */
record SortedEntriesCodec<K, V>(
        ValueCodec<K> keys, ValueCodec<V> values, boolean hasRecordKeys, int maxItems, String what) {
    /** The charge for the buffer of an encoded key and its share of sorting or searching, in bytes. */
    private static final int BYTES_PER_KEY = 192;

    /** The charge for the entry that a decoded map has for each key, in bytes. */
    private static final int BYTES_PER_ENTRY = 64;

    /** The charge for a decoded map without its entries, in bytes. */
    private static final int BYTES_PER_MAP = 256;

    /** Encodes a key on its own, and charges the running contract for it. */
    static <K> Bytes encodeKey(ValueCodec<K> codec, K key) {
        Bytes encoded = codec.encode(key);
        ExecutionLimiter.allocateIfActive(BYTES_PER_KEY + (long) encoded.size());
        return encoded;
    }

    private record Unwritten<V>(Bytes key, V value) {}

    void writeSet(Set<K> set, CanonicalWriter out) {
        List<Unwritten<V>> entries = new ArrayList<>();
        for (K item : set) {
            entries.add(new Unwritten<>(encodeKey(keys, item), null));
        }
        write(entries, out);
    }

    void writeMap(Map<K, V> map, CanonicalWriter out) {
        List<Unwritten<V>> entries = new ArrayList<>();
        for (Map.Entry<K, V> entry : map.entrySet()) {
            entries.add(new Unwritten<>(encodeKey(keys, entry.getKey()), entry.getValue()));
        }
        write(entries, out);
    }

    private void write(List<Unwritten<V>> entries, CanonicalWriter out) {
        if (entries.size() > maxItems) {
            throw CodecBuilder.tooManyItems(what, entries.size(), maxItems);
        }
        entries.sort((first, second) -> first.key().compareTo(second.key()));
        out.u16(entries.size());
        Bytes previous = null;
        for (Unwritten<V> entry : entries) {
            if (entry.key().equals(previous)) {
                throw new IllegalArgumentException(what + " has the same " + keyNoun() + " twice");
            }
            previous = entry.key();
            out.raw(entry.key());
            if (values != null) {
                values.write(entry.value(), out);
            }
        }
    }

    Set<K> readSet(CanonicalReader in) throws MalformedException {
        return Collections.unmodifiableSet(read(in).keySet());
    }

    Map<K, V> readMap(CanonicalReader in) throws MalformedException {
        return Collections.unmodifiableMap(read(in));
    }

    private DecodedMap<K, V> read(CanonicalReader in) throws MalformedException {
        int size = in.u16(what);
        if (size > maxItems) {
            throw new MalformedException(what + " has " + size + " items, at most " + maxItems);
        }
        ExecutionLimiter.allocateIfActive(BYTES_PER_MAP + (long) BYTES_PER_ENTRY * size);
        List<Bytes> encodedKeys = new ArrayList<>();
        List<K> decodedKeys = new ArrayList<>();
        List<V> decodedValues = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int start = in.position();
            K key = keys.read(in);
            Bytes encoded = in.since(start);
            if (i > 0 && encoded.compareTo(encodedKeys.get(i - 1)) <= 0) {
                throw new MalformedException(what + " is not sorted, or has the same " + keyNoun() + " twice");
            } else if (hasRecordKeys) {
                requireUnchanged(key, encoded);
            }
            encodedKeys.add(encoded);
            decodedKeys.add(key);
            decodedValues.add(values == null ? null : values.read(in));
        }
        return new DecodedMap<>(keys, encodedKeys, decodedKeys, decodedValues);
    }

    /** A constructor that normalises its fields could otherwise turn two different encodings into equal keys. */
    private void requireUnchanged(K key, Bytes encoded) throws MalformedException {
        String problem = " is changed by the constructor of its record; send the normalised value";
        try {
            if (!encodeKey(keys, key).equals(encoded)) {
                throw new MalformedException(what + ": one " + keyNoun() + problem);
            }
        } catch (IllegalArgumentException e) {
            throw new MalformedException(what + ": one " + keyNoun() + problem, e);
        }
    }

    private String keyNoun() {
        return values == null ? "item" : "key";
    }
}
