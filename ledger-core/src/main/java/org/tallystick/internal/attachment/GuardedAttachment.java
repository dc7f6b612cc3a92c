package org.tallystick.internal.attachment;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.LedgerAttachments.OpenAttachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Disclosure;

/** An attachment that is open for one reader. Nothing leaves it before the guard has run, which throws when the right has ended. */
final class GuardedAttachment implements OpenAttachment {

    private final Registration entry;
    private final AttachmentContent content;
    private final Runnable guard;
    private final List<Part> fields;

    /**
     * Reads the fields that are no blobs at once, so that another holder can be asked if they are wrong.
     *
     * @param atHand has the chunks of these fields
     * @param onDemand has all chunks; the reader's thread asks it when it opens a blob
     */
    GuardedAttachment(
            Registration entry, AttachmentContent content, ChunkSource atHand, ChunkSource onDemand, Runnable guard)
            throws IOException {
        this.entry = entry;
        this.content = content;
        this.guard = guard;
        List<Part> eager = content.parts(atHand);
        List<Part> lazy = content.parts(index -> {
            guard.run();
            return onDemand.read(index);
        });
        List<Part> all = new ArrayList<>();
        for (int field = 0; field < lazy.size(); field++) {
            all.add(lazy.get(field).isBlob() ? lazy.get(field) : inMemory(eager.get(field)));
        }
        this.fields = List.copyOf(all);
    }

    private static Part inMemory(Part field) throws IOException {
        try (InputStream in = field.content().open()) {
            return new Part(field.name(), false, Blob.of(Bytes.wrap(in.readAllBytes())));
        }
    }

    @Override
    public Registration entry() {
        return entry;
    }

    @Override
    public List<Part> parts() {
        guard.run();
        return fields;
    }

    @Override
    public Disclosure disclose(String field) {
        return content.disclose(parts(), field);
    }
}
