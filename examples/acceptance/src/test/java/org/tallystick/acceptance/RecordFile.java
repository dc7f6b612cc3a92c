package org.tallystick.acceptance;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveReader;
import org.tallystick.ballot.internal.record.ArchiveWriter;
import org.tallystick.ballot.internal.record.RecordRejected;
import org.tallystick.model.Hash;
import tools.jackson.databind.json.JsonMapper;

/** A poll's archive as a forger sees it. What it writes has right hashes and a right chain, so only mathematics can reject it. */
record RecordFile(List<RecordEvent> events) {
    /** An event with the files before it; the last of them is its payload. */
    record RecordEvent(String type, List<String> data) {}

    static RecordFile read(Path file) throws IOException, RecordRejected {
        List<RecordEvent> events = new ArrayList<>();
        List<String> data = new ArrayList<>();
        try (ArchiveReader archive = new ArchiveReader(file)) {
            for (Optional<ArchiveEntry> entry = archive.next(); entry.isPresent(); entry = archive.next()) {
                String json = entry.get().content().toUtf8();
                if (entry.get().isEvent()) {
                    String type = JsonMapper.shared().readTree(json).get("type").asString();
                    events.add(new RecordEvent(type, List.copyOf(data)));
                    data.clear();
                } else {
                    data.add(json);
                }
            }
        }
        return new RecordFile(events);
    }

    /** The JSON of each ballot. */
    List<String> ballots() {
        return events.stream()
                .filter(event -> event.type().equals("Ballot"))
                .map(event -> event.data().get(0))
                .toList();
    }

    RecordFile setupAlone() {
        return new RecordFile(events.subList(0, 1));
    }

    /** Leaves out the first ballot, and says that one less was tallied. */
    RecordFile withoutFirstBallot() {
        List<RecordEvent> rest = new ArrayList<>(events);
        rest.remove(1);
        String sizes = "\"num_tallied\":%1$s,\"total_weight\":%1$s,";
        int count = ballots().size();
        return new RecordFile(rest)
                .with("EncryptedTally", json -> json.replace(sizes.formatted(count), sizes.formatted(count - 1)));
    }

    /** Changes the files of the first event of a type. */
    RecordFile with(String type, UnaryOperator<String> change) {
        int place = events.stream().map(RecordEvent::type).toList().indexOf(type);
        List<String> before = events.get(place).data();
        List<String> after = new ArrayList<>();
        for (String file : before) {
            String changed = change.apply(file);
            for (int earlier = 0; earlier < after.size(); earlier++) {
                changed = changed.replace(hexHash(before.get(earlier)), hexHash(after.get(earlier)));
            }
            after.add(changed);
        }
        if (after.equals(before)) {
            throw new IllegalArgumentException("this changes nothing in " + before);
        }
        List<RecordEvent> all = new ArrayList<>(events);
        all.set(place, new RecordEvent(type, after));
        return new RecordFile(all);
    }

    private static String hexHash(String json) {
        return RecordJson.hash(json).toHex();
    }

    /** Writes this record under the name of a file, in a new directory beside that file's own. */
    Path writeLike(Path original) throws IOException {
        Path file = Files.createTempDirectory(original.getParent().getParent(), "record")
                .resolve(original.getFileName());
        try (OutputStream out = Files.newOutputStream(file)) {
            ArchiveWriter writer = new ArchiveWriter(out, Instant.EPOCH);
            EventChain chain = EventChain.EMPTY;
            for (RecordEvent event : events) {
                Optional<Hash> payload =
                        event.data().stream().reduce((first, last) -> last).map(RecordJson::hash);
                EventChain.Step step = chain.step(event.type(), event.data(), payload);
                for (ArchiveEntry entry : ArchiveEntry.of(step)) {
                    writer.write(entry);
                }
                chain = step.chain();
            }
        }
        return file;
    }
}
