package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveReader;
import org.tallystick.ballot.internal.record.ArchiveWriter;
import org.tallystick.ballot.internal.record.RecordRejected;
import org.tallystick.model.Bytes;

/** The forged records of {@code forgeries.txt}, which explains them. The verifier in JavaScript is tested with the same file. */
class RecordForgeriesTest {
    private static final Pattern HASH = Pattern.compile("\\w{64}");
    private static final Pattern LINK = Pattern.compile("^\\{(\"parent\":\"\\w+\",)?\"height\":\\d+");

    @TempDir
    private Path folder;

    @Test
    void weightsAndSecondVotesOfTheReferenceToolCountRightly() throws Exception {
        PollVerifier.Valid valid = (PollVerifier.Valid) PollVerifier.verify(resource("weights.bel"));

        assertThat(valid.result()).contains(List.of(List.of(0L, 5L, 3L)));
        assertThat(valid.replacedBallots()).isOne();
    }

    @Test
    @Tag("slow")
    void eachForgeryGetsItsVerdict() throws Exception {
        List<ArchiveEntry> sample = sample();
        List<String> disagreements = new ArrayList<>();
        for (String line : Files.readAllLines(resource("forgeries.txt"))) {
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] fields = Arrays.copyOf(line.split(" \\|( |$)", -1), 5);
            PollVerifier.Verdict verdict = PollVerifier.verify(forge(sample, fields), 1);
            String found = verdict instanceof PollVerifier.Rejected rejected
                    ? rejected.fault().name()
                    : "VALID";
            if (!found.equals(fields[0])) {
                disagreements.add(found + ", not " + line);
            }
        }
        assertThat(disagreements).isEmpty();
    }

    private Path forge(List<ArchiveEntry> sample, String[] fields) throws IOException {
        Path file = folder.resolve("forged.bel");
        Map<String, String> newHashes = new HashMap<>();
        String parent = "";
        int height = 0;
        try (OutputStream out = Files.newOutputStream(file)) {
            ArchiveWriter archive = new ArchiveWriter(out, Instant.EPOCH);
            for (int place : indexesIn(fields[1])) {
                ArchiveEntry original = sample.get(place);
                String text = HASH.matcher(original.content().toUtf8())
                        .replaceAll(hash -> newHashes.getOrDefault(hash.group(), hash.group()));
                text = LINK.matcher(text).replaceFirst("{" + parent + "\"height\":" + height);
                if (String.valueOf(place).equals(fields[2])) {
                    text = text.replaceFirst(fields[3], Matcher.quoteReplacement(fields[4]));
                }
                ArchiveEntry forged = new ArchiveEntry(original.isEvent(), Bytes.utf8(text));
                archive.write(forged);
                newHashes.put(hashOf(original), hashOf(forged));
                if (forged.isEvent()) {
                    parent = "\"parent\":\"" + hashOf(forged) + "\",";
                    height++;
                }
            }
        }
        return file;
    }

    private static String hashOf(ArchiveEntry entry) {
        return entry.name().substring(0, entry.name().indexOf('.'));
    }

    /** The numbers in ranges such as {@code 0-4 11}. */
    private static int[] indexesIn(String ranges) {
        return Arrays.stream(ranges.split(" ", -1))
                .map(range -> range.split("-", -1))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .toArray();
    }

    private static List<ArchiveEntry> sample() throws IOException, RecordRejected, URISyntaxException {
        List<ArchiveEntry> entries = new ArrayList<>();
        try (ArchiveReader archive = new ArchiveReader(resource("weights.bel"))) {
            for (Optional<ArchiveEntry> entry = archive.next(); entry.isPresent(); entry = archive.next()) {
                entries.add(entry.get());
            }
        }
        return entries;
    }

    private static Path resource(String name) throws URISyntaxException {
        return Path.of(RecordForgeriesTest.class.getResource(name).toURI());
    }
}
