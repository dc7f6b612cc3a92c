package org.tallystick.contract.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/** Decodes a part of the contents in an encoded {@link LogContract.Entries}, and skips those before it. */
final class StoredEntries {
    private static final String WHAT = "the content of an entry";

    private StoredEntries() {}

    /** Returns the contents from one position in the segment until another, which is at most their number. */
    static List<Content> decode(Bytes encoded, int from, int to) {
        CanonicalReader in = CanonicalReader.of(encoded);
        List<Content> contents = new ArrayList<>(to - from);
        try {
            in.skipString("the name of the record", Content.MAX_BYTES);
            in.u16("the number of entries");
            for (int position = 0; position < from; position++) {
                skip(in);
            }
            while (contents.size() < to - from) {
                contents.add(new Content(
                        isPresent(in) ? Optional.of(in.string(WHAT, Content.MAX_BYTES)) : Optional.empty(),
                        isPresent(in) ? Optional.of(in.bytes16(WHAT, Content.MAX_BYTES)) : Optional.empty()));
            }
            return contents;
        } catch (MalformedException e) {
            throw new IllegalStateException("the log cannot decode its stored entries: " + e.getMessage(), e);
        }
    }

    private static void skip(CanonicalReader in) throws MalformedException {
        if (isPresent(in)) {
            in.skipString(WHAT, Content.MAX_BYTES);
        }
        if (isPresent(in)) {
            in.skip16(WHAT, Content.MAX_BYTES);
        }
    }

    private static boolean isPresent(CanonicalReader in) throws MalformedException {
        return in.u8(WHAT) != 0;
    }
}
