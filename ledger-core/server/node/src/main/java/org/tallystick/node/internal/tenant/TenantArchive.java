package org.tallystick.node.internal.tenant;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.model.SafeText;
import org.tallystick.support.AtomicFiles;

/**
 * Serialises a closed tenant's directory to a stream. Each entry consists of a relative path, a size (-1 for a directory) and
 * the content. An empty path terminates the stream.
 */
public final class TenantArchive {
    /** Overhead charged per entry, which also bounds the number of entries. */
    private static final long ENTRY_BYTES = 4_096;

    private static final long DIRECTORY = -1;
    private static final int BUFFER_BYTES = 64 << 10;

    private record Entry(String path, long size) {
        long weight() {
            return ENTRY_BYTES + Math.max(0, size);
        }
    }

    private final Path directory;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Path> externalFiles = new HashMap<>();

    private TenantArchive(Path directory) {
        this.directory = directory;
    }

    /** Lists a directory. Sockets are skipped; a link is an error, since its target would not be transferred. */
    public static TenantArchive of(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(directory + " is missing, or is a link");
        }
        TenantArchive archive = new TenantArchive(directory);
        archive.list("");
        return archive;
    }

    /** Adds a file from anywhere under a top-level name, unless the file is absent or the directory has that name. */
    public void include(String name, Path file) throws IOException {
        if (!Files.notExists(file) && Files.notExists(directory.resolve(name))) {
            entries.add(new Entry(name, Files.size(file)));
            externalFiles.put(name, file);
        }
    }

    private void list(String prefix) throws IOException {
        for (String name : AtomicFiles.namesIn(directory.resolve(prefix))) {
            Path path = directory.resolve(prefix + name);
            BasicFileAttributes found;
            try {
                found = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            } catch (NoSuchFileException e) {
                continue; // happens only when estimating a running tenant's size
            }
            if (found.isSymbolicLink()) {
                throw new IOException(path + " is a link; put its target in its place");
            } else if (found.isDirectory()) {
                entries.add(new Entry(prefix + name, DIRECTORY));
                list(prefix + name + "/");
            } else if (found.isRegularFile()) {
                entries.add(new Entry(prefix + name, found.size()));
            }
        }
    }

    /** Returns the approximate disk space required. */
    public long bytes() {
        return entries.stream().mapToLong(Entry::weight).sum();
    }

    void writeTo(DataOutputStream out) throws IOException {
        for (Entry entry : entries) {
            out.writeUTF(entry.path());
            out.writeLong(entry.size());
            if (entry.size() != DIRECTORY) {
                Path file = externalFiles.getOrDefault(entry.path(), directory.resolve(entry.path()));
                try (InputStream content = Files.newInputStream(file)) {
                    copy(content, out, entry.size());
                }
            }
        }
        out.writeUTF("");
        out.flush();
    }

    /** Extracts a stream of exactly the announced {@link #bytes()} into an empty directory. All data is durable on return. */
    static void read(DataInputStream in, long bytes, Path target) throws IOException {
        List<Path> directories = new ArrayList<>(List.of(target));
        long left = bytes;
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            Entry entry = new Entry(name, in.readLong());
            if (entry.size() < DIRECTORY || entry.size() > left || entry.weight() > left) {
                throw new IOException("the files are larger than announced");
            }
            left -= entry.weight();
            Path path = inside(target, name);
            if (entry.size() == DIRECTORY) {
                directories.add(Files.createDirectory(path));
                continue;
            }
            try (FileOutputStream file =
                    new FileOutputStream(Files.createFile(path).toFile())) {
                copy(in, file, entry.size());
            }
            AtomicFiles.syncContent(path);
            AtomicFiles.restrictToOwner(path); // key files must not be world-readable
        }
        if (left != 0) {
            throw new IOException("the files are smaller than announced");
        }
        for (Path made : directories) {
            AtomicFiles.syncDirectory(made);
        }
    }

    private static Path inside(Path target, String name) throws IOException {
        boolean isPlain =
                Stream.of(name.split("/", -1)).noneMatch(part -> part.matches("(?s)\\.{0,2}|.*[\\\\\\x00].*"));
        if (!isPlain || !target.resolve(name).startsWith(target)) {
            throw new IOException("the path " + SafeText.quote(name) + " leaves the tenant's directory");
        }
        return target.resolve(name);
    }

    private static void copy(InputStream from, OutputStream to, long size) throws IOException {
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, size)];
        for (long left = size; left > 0; ) {
            int count = from.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) {
                throw new EOFException("unexpected end of file");
            }
            to.write(buffer, 0, count);
            left -= count;
        }
    }
}
