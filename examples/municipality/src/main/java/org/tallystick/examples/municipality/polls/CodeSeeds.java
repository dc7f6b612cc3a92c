package org.tallystick.examples.municipality.polls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Secrets;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;

/**
 * Stores the random seed of each poll's codes in a file readable only by the node's user. It is not a dossier, because the
 * second custodian must not be able to vote for others. Thread-safe.
 */
final class CodeSeeds {
    private static final String FILE_SUFFIX = ".seed";

    private final Path folder;

    CodeSeeds(Path folder) {
        this.folder = folder;
    }

    /** Generates a poll's seed unless one exists, and returns once it is durable. */
    synchronized void generate(String poll) {
        if (find(poll).isEmpty()) {
            try {
                AtomicFiles.createDirectories(fileOf(poll).getParent());
                AtomicFiles.replaceOwnerOnly(
                        fileOf(poll),
                        out -> out.write(Secrets.random().toBytes().toArray()));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot store a seed in " + folder, e);
            }
        }
    }

    /** Returns empty if the seed is missing, wiped or corrupt. */
    synchronized Optional<Hash> find(String poll) {
        Path file = fileOf(poll);
        try {
            return Files.isRegularFile(file) && Files.size(file) == Hash.SIZE
                    ? Optional.of(Hash.of(Files.readAllBytes(file))).filter(seed -> !seed.equals(Hash.ZERO))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** The polls that have a file, wiped or not. */
    synchronized List<String> polls() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(FILE_SUFFIX))
                    .map(name -> name.substring(0, name.length() - FILE_SUFFIX.length()))
                    .filter(PollStore::isId)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + folder, e);
        }
    }

    /** Overwrites a seed with zeros, reports that, and only then deletes the file, so a crash cannot lose the report. */
    void destroy(String poll, Runnable report) {
        try {
            synchronized (this) {
                Files.write(fileOf(poll), new byte[Hash.SIZE], StandardOpenOption.WRITE);
                AtomicFiles.syncContent(fileOf(poll));
            }
            report.run();
            Files.delete(fileOf(poll));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot destroy a seed in " + folder, e);
        }
    }

    private Path fileOf(String poll) {
        return folder.resolve(poll + FILE_SUFFIX);
    }
}
