package org.tallystick.model;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.internal.common.text.TextBounds;

/**
 * The on-chain code of one contract version: everything that a node needs to run it. Immutable. Construction neither runs nor
 * checks the classes.
 *
 * @param id the contract
 * @param version from 1
 * @param schema the contract's schema as JSON, at most {@link ContractRef#MAX_SCHEMA} bytes; empty for a contract without
 *     records. It can be read without running the classes, and a node runs them only if they have this schema.
 * @param mainClass the binary name of the class that implements the contract, such as {@code org.example.Guestbook}
 * @param settings the encoded record that the constructor takes; empty if it takes nothing
 * @param classes the class files by binary name, at most {@link #MAX_CLASSES}
 */
public record ContractCode(
        ContractId id, int version, Bytes schema, String mainClass, Bytes settings, SortedMap<String, Bytes> classes) {
    /** Maximum encoded size of one version, in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    /** Maximum number of classes per version. */
    public static final int MAX_CLASSES = 1_000;

    /** Maximum size of the encoded settings, in bytes. */
    public static final int MAX_SETTINGS = 4 << 10;

    /** Maximum length of a class name. */
    public static final int MAX_CLASS_NAME = 255;

    /** The ASCII tag at the start of the encoding. */
    public static final String TAG = "tallystick/code";

    /** The format version, which follows the tag. */
    public static final int FORMAT = 1;

    private static final Pattern CLASS_NAME = Pattern.compile("[A-Za-z_$][\\w$]*(\\.[A-Za-z_$][\\w$]*)*");

    /** The maximum encoding overhead in bytes, counted once overall and once per class. */
    private static final int FRAME_BYTES = 128;

    /**
     * Validates names and limits, and copies the map.
     *
     * @throws IllegalArgumentException if a component is out of bounds; the message names it
     */
    public ContractCode {
        Objects.requireNonNull(id, "id");
        SortedMap<String, Bytes> byName = new TreeMap<>(); // natural order, regardless of the source map's comparator
        byName.putAll(classes);
        classes = Collections.unmodifiableSortedMap(byName);
        if (version < 1) {
            throw new IllegalArgumentException("a contract version must be at least 1, not " + version);
        }
        classes.keySet().forEach(ContractCode::requireClassName);
        requireClassName(mainClass);
        if (!classes.containsKey(mainClass)) {
            throw new IllegalArgumentException("the code of " + id + " lacks its main class " + mainClass);
        }
        requireAtMost(ContractRef.MAX_SCHEMA, schema.size(), "bytes in the schema of " + id);
        requireAtMost(MAX_SETTINGS, settings.size(), "bytes in the settings of " + id);
        requireAtMost(MAX_CLASSES, classes.size(), "classes in " + id);
        long size = FRAME_BYTES + (long) schema.size() + mainClass.length() + settings.size();
        for (var entry : classes.entrySet()) {
            size += FRAME_BYTES
                    + (long) entry.getKey().length()
                    + entry.getValue().size();
        }
        requireAtMost(MAX_BYTES, size, "bytes in the code of " + id);
    }

    private static void requireClassName(String name) {
        if (name.length() > MAX_CLASS_NAME || !CLASS_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a class has at most " + MAX_CLASS_NAME
                    + " ASCII letters, digits, '_', '$' and dots, unlike " + TextBounds.quoted(name, MAX_CLASS_NAME));
        }
    }

    private static void requireAtMost(int max, long count, String what) {
        if (count > max) {
            throw new IllegalArgumentException(
                    "there are " + count + " " + what + "; at most " + max + " are possible");
        }
    }

    /** Returns the canonical encoding, which is uploaded and hashed. It is uncompressed, and at most {@link #MAX_BYTES} long. */
    public Bytes encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeBytes(TAG);
            out.writeByte(FORMAT);
            out.writeUTF(id.name()); // names are ASCII, so this writes a two-byte length and the characters
            out.writeInt(version);
            writeWithLength(schema, out);
            out.writeUTF(mainClass);
            writeWithLength(settings, out);
            out.writeInt(classes.size());
            for (var entry : classes.entrySet()) {
                out.writeUTF(entry.getKey());
                writeWithLength(entry.getValue(), out);
            }
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory failed", e);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static void writeWithLength(Bytes value, DataOutputStream out) throws IOException {
        out.writeInt(value.size());
        out.write(value.toArray());
    }

    /** Returns the hash that identifies this version: SHA-256 of its encoding. Not cached. */
    public Hash hash() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256", "SUN");
            encode().updateDigest(digest);
            return Hash.of(digest.digest());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Compares this code with your own build. Returns one line per differing component or class; empty if the hashes match. */
    public List<String> differencesFrom(ContractCode own) {
        List<String> lines = new ArrayList<>();
        if (!id.equals(own.id) || version != own.version || !mainClass.equals(own.mainClass)) {
            lines.add("this is " + this + ", and yours is " + own);
        }
        if (!schema.equals(own.schema)) {
            lines.add("the schema differs");
        }
        if (!settings.equals(own.settings)) {
            lines.add("the settings differ");
        }
        classes.forEach((name, classFile) -> {
            if (!classFile.equals(own.classes.get(name))) {
                lines.add("class " + name + (own.classes.containsKey(name) ? " differs" : " is not in your build"));
            }
        });
        own.classes.keySet().stream()
                .filter(name -> !classes.containsKey(name))
                .forEach(name -> lines.add("class " + name + " is only in your build"));
        return lines;
    }

    /** Identifies the version, omitting the bytecode. */
    @Override
    public String toString() {
        return "version " + version + " of " + id + " (" + mainClass + ")";
    }
}
