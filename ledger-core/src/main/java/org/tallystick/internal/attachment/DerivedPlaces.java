package org.tallystick.internal.attachment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Remembers where the host has kept what it derives from attachments: its listeners, and the projection's tables. A node that
 * starts without one of them cannot tell whether the data is gone or merely out of reach, so only its operator can make it forget.
 * The file has a line for each place: a random id, a space, and the description. A first line has their hash, so that a
 * file that was cut short is not read as one with fewer places. Thread-safe.
 */
final class DerivedPlaces {
    static final String FILE = "derived";

    private static final int ID_BYTES = 8;

    private final AttachmentStore store;
    private final Set<String> declaredLosses;
    private SortedMap<String, String> ids = new TreeMap<>(); // by description; with them, a code declares no later loss
    private boolean stored;

    DerivedPlaces(AttachmentStore store, Map<String, Long> found, Set<String> declaredLosses) throws IOException {
        this.store = store;
        this.declaredLosses = declaredLosses;
        byte[] bytes =
                found.containsKey(FILE) ? store.read(FILE, 0, found.get(FILE).intValue()) : new byte[0];
        String content = new String(bytes, StandardCharsets.UTF_8);
        String lines = content.substring(content.indexOf('\n') + 1);
        this.stored = content.equals(withHash(lines));
        if (stored) {
            for (String line : lines.lines().toList()) {
                int space = line.indexOf(' ');
                ids.put(line.substring(space + 1), line.substring(0, space + 1).strip());
            }
        }
    }

    private static String withHash(String lines) {
        return Sha256.hash(Bytes.utf8(lines)).toHex() + "\n" + lines;
    }

    /** A place that the node has had is out of its reach. The message is meant for health. */
    static final class OutOfReach extends IOException {
        private static final long serialVersionUID = 1L;

        OutOfReach(Collection<String> places, String code) {
            super("This node confirms no erasure, since it no longer deletes derived data through "
                    + String.join(" and ", places)
                    + ". Start it with the projection, database and listeners that it had. If that data is deleted for"
                    + " good, start it with the setting declare-loss=" + code
                    + " (in Java: LedgerBuilder.declareLoss).");
        }
    }

    /** Whether the file exists and is intact. */
    synchronized boolean isStored() {
        return stored;
    }

    /** Makes sure that the file exists, so that its absence means a loss from now on. */
    synchronized void begin() throws IOException {
        if (!stored) {
            save(ids);
        }
    }

    synchronized boolean knows(Set<String> places) {
        return ids.keySet().containsAll(places);
    }

    /** Adds places; durable when this returns. */
    synchronized void remember(Set<String> places) throws IOException {
        SortedMap<String, String> next = new TreeMap<>(ids);
        places.forEach(place ->
                next.putIfAbsent(place, Bytes.wrap(AesGcm.random(ID_BYTES)).toHex()));
        save(next);
    }

    /**
     * Checks that every remembered place is among these, and forgets those whose loss has been declared.
     *
     * @throws OutOfReach if one is missing
     */
    synchronized void requireAllIn(Set<String> reached) throws IOException {
        SortedMap<String, String> missing = new TreeMap<>(ids);
        missing.keySet().removeAll(reached);
        if (missing.isEmpty()) {
            return;
        }
        String code = new StoreLoss("derived data is out of reach", "derived " + missing).code();
        if (!declaredLosses.contains(code)) {
            throw new OutOfReach(missing.keySet(), code);
        }
        SortedMap<String, String> next = new TreeMap<>(ids);
        next.keySet().retainAll(reached);
        save(next);
    }

    private void save(SortedMap<String, String> next) throws IOException {
        String lines = next.entrySet().stream()
                .map(place -> place.getValue() + " " + place.getKey() + "\n")
                .collect(Collectors.joining());
        store.put(out -> {
            out.write(Bytes.utf8(withHash(lines)).toArray());
            return FILE;
        });
        ids = next;
        stored = true;
    }
}
