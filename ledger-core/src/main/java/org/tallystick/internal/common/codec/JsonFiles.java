package org.tallystick.internal.common.codec;

import java.io.IOException;
import java.io.InputStream;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/** Parses JSON files that pass through people's editors. */
public final class JsonFiles {
    private static final Bytes BYTE_ORDER_MARK = Bytes.utf8("\uFEFF");

    private JsonFiles() {}

    /** Parses UTF-8, with or without a byte order mark. */
    public static JsonNode parse(InputStream in) throws IOException, MalformedException {
        CanonicalReader text = new CanonicalReader(in.readNBytes(BYTE_ORDER_MARK.size() + JsonText.MAX_BYTES + 1));
        text.take(BYTE_ORDER_MARK);
        return JsonText.parse(text.raw("text", text.remaining()).toArray());
    }
}
