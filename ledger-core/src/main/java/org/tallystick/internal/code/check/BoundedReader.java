package org.tallystick.internal.code.check;

import java.util.Objects;
import java.util.stream.IntStream;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.tallystick.model.Bytes;

/**
 * Hardened reader for untrusted class files, with linear time and memory. ASM by itself trusts the counts and lengths in a
 * file, so every class file is read with this class. Malformed input causes a {@link RuntimeException}. A reader's budget is
 * meant for one pass.
 *
 * <p>Each attribute is checked against the {@link NestingLimit} before ASM reads its content. ASM reveals where it finds one by
 * reading a name and then, directly after it, a length. A separate parser could disagree with ASM about a malformed file.
 */
public final class BoundedReader extends ClassReader {
    /** Class files from javac need at most a tenth of this limit. */
    private static final int MAX_READS_PER_BYTE = 100;

    private static final int CONSTANT_DYNAMIC = 17;

    /** Count of numbers and characters read. No initialiser, because reads start in ASM's constructor. */
    private long reads;

    /** The text that ASM read last, and the offset after its index. Likewise without initialisers. */
    private String lastText;

    private int afterLastText;
    private char[] textBuffer;

    private BoundedReader(Bytes file) {
        super(file.toArray());
    }

    /** Returns a reader whose result does not depend on the size of the stack. */
    public static BoundedReader of(Bytes file) {
        return new BoundedReader(file);
    }

    @Override
    public void accept(ClassVisitor visitor, Attribute[] prototypes, int options) {
        try {
            super.accept(visitor, prototypes, options);
        } catch (AssertionError e) { // how ASM reports an unknown type
            throw new IllegalArgumentException("the class file is malformed", e);
        }
    }

    boolean hasDynamicConstant() {
        return IntStream.range(1, getItemCount()).anyMatch(this::isDynamic);
    }

    /** Returns the index of a dynamic constant's bootstrap method, or -1 for another constant. */
    int bootstrapMethodOf(int item) {
        return isDynamic(item) ? readUnsignedShort(getItem(item)) : -1;
    }

    private boolean isDynamic(int item) {
        int offset = getItem(item); // 0 for the second half of a long
        return offset > 0 && readByte(offset - 1) == CONSTANT_DYNAMIC;
    }

    /** Reads the text whose index is at an offset; empty for the index 0. */
    String readText(int offset) {
        if (textBuffer == null) {
            textBuffer = new char[getMaxStringLength()];
        }
        return Objects.requireNonNullElse(readUTF8(offset, textBuffer), "");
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
        if (offset == afterLastText && lastText != null) {
            NestingLimit.checkAttribute(this, lastText, offset + Integer.BYTES);
        }
        lastText = null;
        return super.readInt(offset);
    }

    @Override
    public String readUTF8(int offset, char[] buffer) {
        lastText = super.readUTF8(offset, buffer);
        afterLastText = offset + Short.BYTES;
        spend(lastText == null ? 0 : lastText.length());
        return lastText;
    }

    @Override
    public byte[] readBytes(int offset, int length) {
        int classFileSize = size();
        Objects.checkFromIndexSize(/* fromIndex= */ offset, /* size= */ length, /* length= */ classFileSize);
        spend(length);
        return super.readBytes(offset, length);
    }
}
