package org.tallystick.ballot.internal.record;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.contracts.poll.internal.EventChain;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A file of a record, after the archive's header: an event, or data that an event names. */
public record ArchiveEntry(boolean isEvent, Bytes content) {
    /** A file of data. */
    public static ArchiveEntry data(String json) {
        return new ArchiveEntry(false, Bytes.utf8(json));
    }

    /** The data of a step, and then its event. */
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
