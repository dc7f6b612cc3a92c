package org.tallystick.application.internal.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.UnreadableFileException.Problem;

/** Recognises and unpacks uploaded bytes, in memory and within bounds. */
public final class UploadedBytes {
    /** The bound of a file, and of all members of an archive together. */
    public static final int MAX_BYTES = 32 << 20;

    public static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    private static final int MAX_MEMBERS = 2_000;

    private UploadedBytes() {}

    /** Refuses what no reader takes: nothing, too much, or a PDF. */
    public static void check(byte[] file) throws UnreadableFileException {
        if (file.length == 0 || file.length > MAX_BYTES) {
            throw new UnreadableFileException(file.length == 0 ? Problem.EMPTY : Problem.TOO_LARGE, "");
        }
        if (startsWith(file, '%', 'P', 'D', 'F')) {
            throw new UnreadableFileException(Problem.PDF, "");
        }
    }

    public static boolean startsWith(byte[] file, int... bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (i >= file.length || Byte.toUnsignedInt(file[i]) != bytes[i]) {
                return false;
            }
        }
        return true;
    }

    public static boolean isZip(byte[] file) {
        return startsWith(file, 'P', 'K', 3, 4) || startsWith(file, 'P', 'K', 5, 6);
    }

    /** Empty if the bytes are not valid UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        return Optional.of(new String(bytes, StandardCharsets.UTF_8))
                .filter(text -> Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes));
    }

    /** The members by name. The sizes that the archive declares are not trusted: the bytes are counted. */
    public static SortedMap<String, byte[]> unzip(byte[] file) throws UnreadableFileException {
        return unzip(file, MAX_BYTES);
    }

    static SortedMap<String, byte[]> unzip(byte[] file, int maxBytes) throws UnreadableFileException {
        SortedMap<String, byte[]> members = new TreeMap<>();
        int room = maxBytes;
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(file))
                .get()) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            if (entries.size() > MAX_MEMBERS) {
                throw new UnreadableFileException(Problem.TOO_LARGE, "");
            }
            for (ZipArchiveEntry entry : entries) {
                byte[] content = inflate(zip, entry, room);
                room -= content.length;
                if (!entry.isDirectory() && members.put(entry.getName(), content) != null) {
                    throw new UnreadableFileException(Problem.DAMAGED, label(entry.getName()));
                }
            }
        } catch (IOException | RuntimeException e) { // the library reports some damage unchecked
            throw new UnreadableFileException(Problem.DAMAGED, "");
        }
        return members;
    }

    /** A member's name, made fit for a message. */
    static String label(String name) {
        return name.substring(Math.max(0, name.length() - 80)).replaceAll("[^\\w ./-]", "_");
    }

    private static byte[] inflate(ZipFile zip, ZipArchiveEntry entry, int room)
            throws IOException, UnreadableFileException {
        if (entry.getMethod() != ZipEntry.STORED && entry.getMethod() != ZipEntry.DEFLATED) {
            throw new UnreadableFileException(Problem.DAMAGED, label(entry.getName()));
        }
        try (InputStream input = zip.getInputStream(entry)) {
            byte[] content = input.readNBytes(room + 1);
            if (content.length > room) {
                throw new UnreadableFileException(Problem.TOO_LARGE, label(entry.getName()));
            }
            CRC32 checksum = new CRC32();
            checksum.update(content);
            if (checksum.getValue() != entry.getCrc()) {
                throw new UnreadableFileException(Problem.DAMAGED, label(entry.getName()));
            }
            return content;
        }
    }
}
