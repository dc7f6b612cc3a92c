package org.tallystick.internal.code.check;

import java.util.Objects;
import org.objectweb.asm.ClassReader;
import org.tallystick.model.Bytes;

/**
 * Hardened reader for untrusted class files, with linear time and memory and no recursion. ASM by itself trusts the counts and
 * lengths in a file. Malformed input causes a {@link RuntimeException}.
 */
final class BoundedReader extends ClassReader {
    /** Class files from javac need at most a tenth of this limit. */
    private static final int MAX_READS_PER_BYTE = 100;

    private static final int CONSTANT_DYNAMIC = 17;

    /** Count of numbers and characters read. No initialiser, because reads start in ASM's constructor. */
    private long reads;

    BoundedReader(Bytes file) {
        super(file.toArray());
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

    /** Renames annotation attributes to a name unknown to ASM, so that it skips them without recursing. */
    @Override
    public String readUTF8(int offset, char[] buffer) {
        String text = super.readUTF8(offset, buffer);
        if (text == null) {
            return null;
        }
        spend(text.length());
        boolean namesAnnotations = (text.startsWith("Runtime") && text.endsWith("Annotations") && !text.contains("/"))
                || text.equals("AnnotationDefault");
        return namesAnnotations ? text + "$skipped" : text;
    }

    @Override
    public byte[] readBytes(int offset, int length) {
        int classFileSize = size();
        Objects.checkFromIndexSize(/* fromIndex= */ offset, /* size= */ length, /* length= */ classFileSize);
        spend(length);
        return super.readBytes(offset, length);
    }
}
