package org.tallystick.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps keys and ledger data out of Git, with rules in {@code .gitignore} files. A user's rules stay, and new ones follow them.
 *
 * <p>The methods block, and never throw for a directory that cannot be written. Thread-safe for different directories.
 */
@Experimental
public final class GitIgnore {
    /** The name of the file with the rules. */
    public static final String FILE = ".gitignore";

    private static final int MAX_BYTES = 4 << 20;
    private static final ThrottledLogger LOG = ThrottledLogger.of(GitIgnore.class);
    private static final String HEADER = "# Tallystick: private keys and ledger data";
    private static final String EVERYTHING = "*";

    private GitIgnore() {}

    /**
     * Makes an existing directory ignore itself. In one that has other uses, only the given entries are ignored: that is a
     * repository's root, the working directory, or a directory with unknown entries or with the user's own rules.
     *
     * @param own the names of the caller's entries, which need not exist yet
     * @param isKnown accepts the names of further entries that show no other use
     */
    public static void directory(Path directory, Collection<String> own, Predicate<String> isKnown) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try {
            List<String> rules = rulesIn(directory);
            boolean hasOwnRules = rules.isEmpty() || rules.get(0).equals(HEADER);
            if (isRepository(directory) && rules.equals(List.of(HEADER, EVERYTHING))) {
                Files.delete(directory.resolve(FILE));
            }
            boolean isDedicated = hasOwnRules
                    && !isRepository(directory)
                    && !Files.isSameFile(directory, Path.of("").toAbsolutePath())
                    && AtomicFiles.namesIn(directory).stream()
                            .allMatch(name -> name.equals(FILE) || own.contains(name) || isKnown.test(name));
            add(
                    directory,
                    isDedicated
                            ? List.of(EVERYTHING)
                            : own.stream().map(GitIgnore::ruleFor).toList());
        } catch (IOException e) {
            report(directory, e);
        }
    }

    /** Ignores one entry of an existing directory. The entry need not exist yet. */
    public static void entry(Path directory, String name) {
        try {
            add(directory, List.of(ruleFor(name)));
        } catch (IOException e) {
            report(directory, e);
        }
    }

    /** Ignores a file or directory at a place that the user chose. Does nothing outside a repository, or if a rule has it. */
    public static void ifInRepository(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            return;
        }
        try {
            Path real = parent.toRealPath().resolve(absolute.getFileName());
            if (isInRepository(real.getParent()) && !isIgnored(real)) {
                add(parent, List.of(ruleFor(real.getFileName().toString())));
            }
        } catch (IOException e) {
            report(parent, e);
        }
    }

    private static boolean isRepository(Path directory) {
        return Files.exists(directory.resolve(".git"));
    }

    private static boolean isInRepository(Path directory) {
        return Stream.iterate(directory.toAbsolutePath(), ancestor -> ancestor != null, Path::getParent)
                .anyMatch(GitIgnore::isRepository);
    }

    /** Whether the path, or one of its ancestors in the repository, has a rule in the directory that contains it. */
    private static boolean isIgnored(Path path) throws IOException {
        for (Path entry = path; entry.getParent() != null && !isRepository(entry); entry = entry.getParent()) {
            if (covers(rulesIn(entry.getParent()), ruleFor(entry.getFileName().toString()))) {
                return true;
            }
        }
        return false;
    }

    /** Recognises only literal names, and a wildcard without exceptions. A needless rule does no harm. */
    private static boolean covers(List<String> rules, String rule) {
        boolean hasExceptions = rules.stream().anyMatch(line -> line.startsWith("!"));
        return rules.contains(rule)
                || (!hasExceptions && rules.contains(EVERYTHING))
                || (!hasExceptions
                        && rules.stream()
                                .map(line -> "/" + line.replaceAll("^/|/$", ""))
                                .anyMatch(rule::equals));
    }

    private static String ruleFor(String name) {
        return "/" + name.replaceAll("[\\\\*?\\[ ]", "\\\\$0").replaceAll("[\\r\\n]", "?");
    }

    /** Git does not follow a link to rules. */
    private static List<String> rulesIn(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file)
                ? read(file).lines().toList()
                : List.of();
    }

    private static void add(Path directory, List<String> wanted) throws IOException {
        List<String> rules = rulesIn(directory);
        List<String> lines = new ArrayList<>(
                wanted.stream().distinct().filter(rule -> !covers(rules, rule)).toList());
        Path file = directory.resolve(FILE);
        if (lines.isEmpty()) {
            return;
        } else if (Files.isSymbolicLink(file) || (Files.exists(file) && !Files.isReadable(file))) {
            throw new IOException("it is a link, or unreadable");
        }
        if (!rules.contains(HEADER)) {
            lines.add(0, HEADER);
        }
        if (!rules.isEmpty() && !endsWithLineFeed(file)) {
            lines.add(0, "");
        }
        boolean isNew = Files.notExists(file);
        AtomicFiles.appendLine(file, String.join("\n", lines));
        if (isNew) {
            AtomicFiles.restrictToOwner(file); // like the files that it names
        }
    }

    private static boolean endsWithLineFeed(Path file) throws IOException {
        return read(file).endsWith("\n");
    }

    private static String read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new FileSystemException(file.toString(), null, "it exceeds the limit of 4 MiB");
        }
        return new String(Files.readAllBytes(file), UTF_8);
    }

    /** A read-only directory, such as a mounted secret, is normal outside a repository. */
    private static void report(Path directory, IOException failure) {
        Path file = directory.resolve(FILE);
        if (isInRepository(directory)) {
            LOG.warn(
                    "Git may add private keys or ledger data, since {} cannot be written: {}",
                    file,
                    failure.toString());
        } else {
            LOG.debug("cannot write {}", file, failure);
        }
    }
}
