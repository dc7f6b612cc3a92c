package org.tallystick.examples.municipality.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.print.LetterBatch;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;
import org.tallystick.support.AtomicFiles;

/** Lets the visitor of a demo open the residents' letters, by serving the print service's files with its private key. */
public final class TrialLetterbox {
    /** The setting that enables it. */
    public static final Option OPTION = new Option(
            "trial-letterbox", "", "With demo staff: the print service's private key, which any visitor then gets");

    private static final int MAX_FILES = 200;
    private static final int MAX_CALLS_PER_MINUTE = 300;

    /** Returns the newest files. */
    public record OpenLetterbox() implements Operation.Read<LetterboxContent> {}

    /** Batches of letters, and the PEM key that decrypts them. */
    public record LetterboxContent(String privateKey, List<String> files) {}

    private TrialLetterbox() {}

    static void install(Definition application, boolean isTrial) {
        Values values = application.setup().values();
        if (values.text(OPTION.key()).isEmpty()) {
            return;
        }
        if (!isTrial) {
            throw values.wrong(OPTION.key(), "it discloses every code, so it needs demo staff; remove it");
        }
        Path key = values.path(OPTION.key());
        Path folder = values.path("print.folder");
        application.read(
                OpenLetterbox.class,
                Access.anyone(MAX_CALLS_PER_MINUTE),
                (open, request) -> new LetterboxContent(Files.readString(key), newestIn(folder)));
    }

    private static List<String> newestIn(Path folder) throws IOException {
        List<Path> newest = AtomicFiles.namesIn(folder).stream()
                .filter(name -> name.endsWith(LetterBatch.EXTENSION))
                .map(folder::resolve)
                .sorted(Comparator.comparingLong((Path file) -> file.toFile().lastModified())
                        .reversed())
                .limit(MAX_FILES)
                .toList();
        List<String> files = new ArrayList<>();
        for (Path file : newest) {
            files.add(Files.readString(file));
        }
        return files;
    }
}
