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
import org.tallystick.examples.municipality.TownDisk;
import org.tallystick.model.Hash;

/**
 * The random seed of each poll's codes, in a file that only the node's user can read. It is no dossier, since dossiers have a second
 * holder, and that organisation must not be able to vote for others. Safe for use by several threads.
 */
final class CodeSeeds {
    private static final String ENDING = ".seed";

    private final Path folder;

    CodeSeeds(Path folder) {
        this.folder = folder;
    }

    /** Makes a poll's seed unless it has one, and returns when that is on disk. */
    synchronized void make(String poll) {
        if (find(poll).isEmpty()) {
            try {
                TownDisk.writeSecret(fileOf(poll), Secrets.random().toBytes());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot keep a seed in " + folder, e);
            }
        }
    }

    /** Empty if there is none, or if it is wiped or damaged. */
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
                    .filter(name -> name.endsWith(ENDING))
                    .map(name -> name.substring(0, name.length() - ENDING.length()))
                    .filter(PollStore::isId)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + folder, e);
        }
    }

    /** Overwrites a seed with zeros, has that reported, and only then deletes the file. So a crash loses no report. */
    void destroy(String poll, Runnable report) {
        try {
            synchronized (this) {
                Files.write(fileOf(poll), new byte[Hash.SIZE], StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            }
            report.run();
            Files.delete(fileOf(poll));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot destroy a seed in " + folder, e);
        }
    }

    private Path fileOf(String poll) {
        return folder.resolve(poll + ENDING);
    }
}
