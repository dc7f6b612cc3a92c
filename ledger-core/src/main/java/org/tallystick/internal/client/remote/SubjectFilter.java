package org.tallystick.internal.client.remote;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.function.Consumer;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.support.internal.StoreListener;

/**
 * Selects the events of a remote client's stream by prefixes of their subject. The subject of an event of a log or store is its
 * name, a space, and any key; that of any other event is empty, and passes every filter. Immutable.
 *
 * <p>A filter may pass too much, but never too little, so the client filters again. That bounds its size: it has only the length
 * (u8) and hash (i32) of each prefix, and it shortens the prefixes if there are too many.
 */
public final class SubjectFilter {
    /** Passes every event. Its encoding is empty. */
    public static final SubjectFilter ALL = new SubjectFilter(new long[0]);

    /** So many prefixes fit in the smallest request body that a gateway allows. */
    private static final int MAX_PREFIXES = 4_096;

    private static final int MAX_PREFIX_CHARS = 255;
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;
    private static final ContractCodec STORES = new KeyValueContract().codec();
    private static final ContractCodec LOGS = new LogContract().codec();

    /** Sorted; each has a prefix's length in its upper half, and the hash in its lower half. */
    private final long[] entries;

    private final BitSet lengths = new BitSet();

    private SubjectFilter(long[] entries) {
        this.entries = entries;
        Arrays.stream(entries).forEach(entry -> lengths.set((int) (entry >> Integer.SIZE)));
    }

    /** Returns a filter that passes at least the subjects with one of these prefixes. */
    public static SubjectFilter of(Collection<String> prefixes) {
        for (int maxChars = MAX_PREFIX_CHARS; maxChars > 0 && !prefixes.contains(""); maxChars = maxChars * 3 / 4) {
            int limit = maxChars;
            long[] entries = prefixes.stream()
                    .map(prefix -> prefix.substring(0, Math.min(prefix.length(), limit)))
                    .mapToLong(prefix -> entry(prefix.length(), prefix.chars().reduce(FNV_OFFSET, SubjectFilter::hash)))
                    .sorted()
                    .distinct()
                    .toArray();
            if (entries.length <= MAX_PREFIXES) {
                return new SubjectFilter(entries);
            }
        }
        return ALL;
    }

    /** Returns the prefix of the subjects that a listener needs. */
    public static String prefixFor(Consumer<?> listener) {
        return listener instanceof StoreListener<?> store ? subject(store.name(), store.keyPrefix()) : "";
    }

    /** Returns the subject of an event. */
    public static String subjectOf(ContractEvent event) {
        try {
            if (event.contract().equals(STORES.id())) {
                return subjectOf(STORES.event(event));
            }
            return event.contract().equals(LOGS.id()) ? subjectOf(LOGS.event(event)) : "";
        } catch (MalformedException ofAnotherVersion) {
            return "";
        }
    }

    private static String subjectOf(Event event) {
        if (event instanceof KeyValueContract.KeyChanged change) {
            return subject(change.store(), change.key());
        }
        return event instanceof LogContract.Appended appended ? subject(appended.log(), "") : "";
    }

    private static String subject(String name, String key) {
        return name + " " + key;
    }

    private static int hash(int ofEarlierChars, int next) {
        return (ofEarlierChars ^ next) * FNV_PRIME;
    }

    private static long entry(int length, int hash) {
        return ((long) length << Integer.SIZE) | Integer.toUnsignedLong(hash);
    }

    /** Whether an event with this subject is sent. */
    public boolean passes(String subject) {
        int hash = FNV_OFFSET;
        for (int length = 1; length <= subject.length() && length < lengths.length(); length++) {
            hash = hash(hash, subject.charAt(length - 1));
            if (lengths.get(length) && Arrays.binarySearch(entries, entry(length, hash)) >= 0) {
                return true;
            }
        }
        return entries.length == 0 || subject.isEmpty();
    }

    /** Returns the body of a request for a stream. */
    public Bytes encode() {
        CanonicalWriter out = new CanonicalWriter((1 + Integer.BYTES) * entries.length);
        for (long entry : entries) {
            out.u8((int) (entry >> Integer.SIZE)).i32((int) entry);
        }
        return out.toBytes();
    }

    /** Reads the output of {@link #encode}. */
    public static SubjectFilter decode(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        long[] entries = new long[Math.min(encoded.size() / (1 + Integer.BYTES), MAX_PREFIXES)];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = entry(in.u8("the length of a prefix"), in.i32("the hash of a prefix"));
        }
        in.end("a filter of at most " + MAX_PREFIXES + " prefixes");
        Arrays.sort(entries);
        return new SubjectFilter(entries);
    }
}
