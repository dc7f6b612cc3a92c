package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Persistent list of the locations of data derived from attachments: the application's listeners and the projection's tables.
 *
 * <p>A node that starts without one of them cannot determine whether the data is deleted or merely unreachable, so only the
 * operator can remove a location. The file has one line per location: a random id, a space, and the description. A leading hash
 * line detects truncation. Thread-safe.
 */
final class DerivedDataLocations {
    static final String FILE = "derived";

    private static final int ID_BYTES = 8;

    private final AttachmentStore store;
    private final Set<String> declaredLosses;
    // by description; the ids prevent a loss code from matching a later loss
    private SortedMap<String, String> ids = new TreeMap<>();
    private boolean stored;

    DerivedDataLocations(AttachmentStore store, Map<String, Long> found, Set<String> declaredLosses)
            throws IOException {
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

    /** Thrown when a recorded location is unreachable. The message is shown in the health status. */
    static final class UnreachableLocationException extends IOException {
        private static final long serialVersionUID = 1L;

        UnreachableLocationException(Collection<String> locations, String code) {
            super("This node confirms no erasure, since it no longer deletes derived data through "
                    + String.join(" and ", locations)
                    + ". Start it with the projection, database and listeners that it had. If that data is"
                    + " permanently deleted, start it with the setting declare-loss=" + code
                    + " (in Java: LedgerBuilder.declareLoss).");
        }
    }

    /** Whether the file exists and is intact. */
    synchronized boolean isStored() {
        return stored;
    }

    /** Ensures that the file exists, so that a missing file indicates data loss from then on. */
    synchronized void initialize() throws IOException {
        if (!stored) {
            save(ids);
        }
    }

    synchronized boolean containsAll(Set<String> locations) {
        return ids.keySet().containsAll(locations);
    }

    /** Durably adds locations. */
    synchronized void addAll(Set<String> locations) throws IOException {
        SortedMap<String, String> next = new TreeMap<>(ids);
        locations.forEach(place ->
                next.putIfAbsent(place, Bytes.wrap(AesGcm.random(ID_BYTES)).toHex()));
        save(next);
    }

    /**
     * Checks that every recorded location is reachable, and removes those whose loss has been declared.
     *
     * @throws UnreachableLocationException if one is missing
     */
    synchronized void requireAllIn(Set<String> reached) throws IOException {
        SortedMap<String, String> missing = new TreeMap<>(ids);
        missing.keySet().removeAll(reached);
        if (missing.isEmpty()) {
            return;
        }
        String code = new StoreLossException("derived data is out of reach", "derived " + missing).code();
        if (!declaredLosses.contains(code)) {
            throw new UnreachableLocationException(missing.keySet(), code);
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
