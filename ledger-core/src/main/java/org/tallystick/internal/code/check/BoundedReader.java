package org.tallystick.internal.code.check;

import java.util.Objects;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.tallystick.model.Bytes;

/**
 * Hardened reader for untrusted class files, with linear time and memory. ASM by itself trusts the counts and lengths in a
 * file, so every class file is read with this class. Malformed input causes a {@link RuntimeException}. A reader's budget is
 * meant for one pass.
 */
public final class BoundedReader extends ClassReader {
    /** Class files from javac need at most a tenth of this limit. */
    private static final int MAX_READS_PER_BYTE = 100;

    private static final int CONSTANT_DYNAMIC = 17;

    /** Count of numbers and characters read. No initialiser, because reads start in ASM's constructor. */
    private long reads;

    private final boolean skipsAnnotations;

    private BoundedReader(Bytes file, boolean skipsAnnotations) {
        super(file.toArray());
        this.skipsAnnotations = skipsAnnotations;
    }

    /** Returns a reader for all parts of a file. Annotations that are nested too deeply for the stack count as malformed. */
    public static ClassReader of(Bytes file) {
        return new BoundedReader(file, false);
    }

    /** Returns a reader that does not recurse, so that its result does not depend on the size of the stack. */
    static BoundedReader withoutAnnotations(Bytes file) {
        return new BoundedReader(file, true);
    }

    @Override
    public void accept(ClassVisitor visitor, Attribute[] prototypes, int options) {
        try {
            super.accept(visitor, prototypes, options);
        } catch (AssertionError | StackOverflowError e) { // ASM reports an unknown type with the former
            throw new IllegalArgumentException("the class file is malformed, or nested too deeply", e);
        }
    }

    /** Whether the file contains a dynamic constant, which ASM resolves recursively. */
    boolean hasDynamicConstant() {
        for (int item = 1; item < getItemCount(); item++) {
            int offset = getItem(item); // 0 for the second half of a long
            if (offset > 0 && readByte(offset - 1) == CONSTANT_DYNAMIC) {
                return true;
            }
        }
        return false;
    }

    /** Charges work to this file's budget. */
    void spend(int work) {
        reads += work;
        if (reads > (long) MAX_READS_PER_BYTE * size()) {
            throw new IllegalArgumentException("the class file refers to its own parts too often");
        }
    }

    @SuppressWarnings("deprecation") // the only field that is set while ASM's constructor runs
    private int size() {
        return b.length;
    }

    @Override
    public int readUnsignedShort(int offset) {
        spend(1);
        return super.readUnsignedShort(offset);
    }

    @Override
    public int readInt(int offset) {
        spend(1);
        return super.readInt(offset);
    }

    /** Annotation attributes are skipped by giving them a name that is unknown to ASM. */
    @Override
    public String readUTF8(int offset, char[] buffer) {
        String text = super.readUTF8(offset, buffer);
        if (text == null) {
            return null;
        }
        spend(text.length());
        boolean namesAnnotations = (text.startsWith("Runtime") && text.endsWith("Annotations") && !text.contains("/"))
                || text.equals("AnnotationDefault");
        return skipsAnnotations && namesAnnotations ? text + "$skipped" : text;
    }

    @Override
    public byte[] readBytes(int offset, int length) {
        int classFileSize = size();
        Objects.checkFromIndexSize(/* fromIndex= */ offset, /* size= */ length, /* length= */ classFileSize);
        spend(length);
        return super.readBytes(offset, length);
    }
}
