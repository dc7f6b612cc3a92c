package org.tallystick.storage.rocksdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Keeps the copies of a native library in one process from sharing variables.
 *
 * <p>GCC marks the static variables of inline functions as unique, and the C runtime then gives all copies the same ones. RocksDB
 * fills them on first use, with addresses of the calling copy's code and of its Java methods. Once that copy is unloaded, every other
 * one crashes the process. A weak symbol is the same but for that sharing, and is what {@code -fno-gnu-unique} would have made.
 */
final class UniqueSymbols {
    private static final int ELF_MAGIC = 0x7F454C46;
    private static final int CLASS_AT = 4;
    private static final int CLASS_64_BIT = 2;
    private static final int ORDER_AT = 5;
    private static final int ORDER_LITTLE_ENDIAN = 1;

    // Field offsets in a 64-bit ELF header, section header and symbol.
    private static final int SECTIONS_AT = 0x28;
    private static final int SECTION_COUNT_AT = 0x3C;
    private static final int SECTION_TYPE_AT = 4;
    private static final int SECTION_OFFSET_AT = 0x18;
    private static final int SECTION_SIZE_AT = 0x20;
    private static final int SYMBOL_INFO_AT = 4;

    private static final int SECTION_HEADER_BYTES = 64;
    private static final int SYMBOL_BYTES = 24;
    private static final int DYNAMIC_SYMBOLS = 11;

    // The binding is the upper half of a symbol's info.
    private static final int BINDING = 0xF0;
    private static final int UNIQUE = 0xA0;
    private static final int WEAK = 0x20;

    private UniqueSymbols() {}

    /** Makes the unique symbols of a 64-bit ELF file weak. Leaves any other file as it is. */
    static void weaken(byte[] library) {
        ByteBuffer file = ByteBuffer.wrap(library);
        if (file.getInt(0) != ELF_MAGIC || library[CLASS_AT] != CLASS_64_BIT) {
            return;
        }
        file.order(library[ORDER_AT] == ORDER_LITTLE_ENDIAN ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        for (int i = 0; i < file.getShort(SECTION_COUNT_AT); i++) {
            int section = Math.toIntExact(file.getLong(SECTIONS_AT)) + i * SECTION_HEADER_BYTES;
            if (file.getInt(section + SECTION_TYPE_AT) == DYNAMIC_SYMBOLS) {
                int start = Math.toIntExact(file.getLong(section + SECTION_OFFSET_AT));
                weaken(library, start, start + Math.toIntExact(file.getLong(section + SECTION_SIZE_AT)));
            }
        }
    }

    private static void weaken(byte[] library, int start, int end) {
        for (int info = start + SYMBOL_INFO_AT; info < end; info += SYMBOL_BYTES) {
            if ((library[info] & BINDING) == UNIQUE) {
                library[info] = (byte) ((library[info] & ~BINDING) | WEAK);
            }
        }
    }
}
