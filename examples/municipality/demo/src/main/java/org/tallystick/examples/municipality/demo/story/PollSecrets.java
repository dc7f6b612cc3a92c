package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.demo.PollDesk.PollLetter;
import org.tallystick.model.Bytes;

/** Collects the poll seeds, codes and names that must not leak. Not thread-safe. */
final class PollSecrets {
    /** The folder of a trustee's seeds, in its node's directory. */
    static final String OF_TRUSTEE = "seeds";

    /** The folder in the town's directory that holds the seeds from which codes are derived. */
    static final String OF_REGISTRAR = "poll-seeds";

    private final TextSearch sought;
    private int seeds;

    /** @param names names to search for in addition to those on the letters */
    PollSecrets(List<String> names, List<PollLetter> letters) {
        this.sought =
                new TextSearch(Stream.concat(names.stream(), letters.stream().flatMap(PollSecrets::textsOf))
                        .toList());
    }

    private static Stream<String> textsOf(PollLetter letter) {
        String street = letter.address().split(",", 2)[0];
        return Stream.of(letter.code(), letter.code().replace("-", ""), letter.name(), street);
    }

    /** Reads a node's current seeds, to search for them in both stored and hexadecimal form. */
    void readSeeds(Path home) throws IOException {
        for (Path file : filesOfSeeds(home)) {
            if (file.toString().endsWith(".seed")) {
                Bytes seed = Bytes.wrap(Files.readAllBytes(file));
                sought.add(seed);
                sought.add(Bytes.utf8(seed.toHex()));
                seeds++;
            }
        }
    }

    /** Returns the number of seeds read. */
    int seeds() {
        return seeds;
    }

    /** Creates a search for all collected secrets. */
    PersonalDataSearch search() {
        return new PersonalDataSearch(sought);
    }

    /** The seeds of a node, with their notes and drafts. */
    static List<Path> filesOfSeeds(Path home) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : List.of(home.resolve(OF_TRUSTEE), home.resolve(OF_REGISTRAR))) {
            if (Files.isDirectory(folder)) {
                try (Stream<Path> listed = Files.list(folder)) {
                    listed.forEach(files::add);
                }
            }
        }
        return files;
    }
}
