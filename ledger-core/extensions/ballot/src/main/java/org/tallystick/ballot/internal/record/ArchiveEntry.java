package org.tallystick.ballot.internal.record;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A file that follows the header in a record's archive: an event, or data referenced by an event. */
public record ArchiveEntry(boolean isEvent, Bytes content) {
    /** Creates a data entry. */
    public static ArchiveEntry data(String json) {
        return new ArchiveEntry(false, Bytes.utf8(json));
    }

    /** Returns a step's data entries, followed by its event. */
    public static List<ArchiveEntry> of(EventChain.Step step) {
        List<ArchiveEntry> entries = new ArrayList<>();
        step.data().forEach(json -> entries.add(data(json)));
        entries.add(new ArchiveEntry(true, Bytes.utf8(step.event())));
        return entries;
    }

    /** The name in the archive. */
    public String name() {
        return nameOf(Sha256.hash(content), isEvent);
    }

    static String nameOf(Hash content, boolean isEvent) {
        return content.toHex() + (isEvent ? ".event.json" : ".data.json");
    }
}
