package org.tallystick.fuzz;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveReader;
import org.tallystick.ballot.internal.record.RecordAudit;
import org.tallystick.ballot.internal.record.RecordRejected;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The public record of a poll. The documented rejection is {@link RecordRejected}. */
final class PollRecordCases {
    private static final Path RECORD =
            Path.of("../extensions/ballot/src/test/resources/org/tallystick/ballot/weights.bel");

    private final List<ArchiveEntry> entries = new ArrayList<>();

    private PollRecordCases() {}

    static List<FuzzCase> all() throws IOException, RecordRejected {
        PollRecordCases cases = new PollRecordCases();
        Map<Integer, Bytes> seedsBySize = new TreeMap<>();
        try (ArchiveReader archive = new ArchiveReader(RECORD)) {
            for (Optional<ArchiveEntry> entry = archive.next(); entry.isPresent(); entry = archive.next()) {
                Bytes content = entry.get().content();
                seedsBySize.putIfAbsent(content.size() / 64, FuzzCase.withChoices(content, cases.entries.size()));
                cases.entries.add(entry.get());
            }
        }
        return List.of(FuzzCase.of("file in a poll's record", List.copyOf(seedsBySize.values()), cases::audit)
                .allocating(64));
    }

    /** Replaces one file, recomputes the hashes that refer to it, and audits the record up to the next event. */
    private void audit(Bytes input) throws IOException, MalformedException {
        CanonicalReader in = CanonicalReader.of(input);
        int replaced = in.u8("number of the file") % entries.size();
        Map<Hash, Bytes> files = new HashMap<>();
        Map<String, String> newHashes = new HashMap<>();
        RecordAudit audit = new RecordAudit(Runnable::run, 0, files::get);
        try {
            for (int index = 0; index < entries.size(); index++) {
                ArchiveEntry original = entries.get(index);
                Bytes content = index == replaced ? FuzzCase.rest(in) : withHashes(original.content(), newHashes);
                files.put(Sha256.hash(content), content);
                if (index >= replaced) {
                    newHashes.put(
                            Sha256.hash(original.content()).toHex(),
                            Sha256.hash(content).toHex());
                }
                audit.accept(new ArchiveEntry(original.isEvent(), content));
                if (index >= replaced && original.isEvent()) {
                    break;
                }
            }
            audit.finish();
        } catch (RecordRejected e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    private static Bytes withHashes(Bytes json, Map<String, String> newHashes) {
        String text = json.toUtf8();
        for (Map.Entry<String, String> hash : newHashes.entrySet()) {
            text = text.replace(hash.getKey(), hash.getValue());
        }
        return Bytes.utf8(text);
    }
}
