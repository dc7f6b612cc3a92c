package org.tallystick.officefiles.lists;

import java.nio.charset.Charset;
import org.tallystick.officefiles.internal.UploadedBytes;

/** The encodings in which Excel saves "CSV", "CSV (MS-DOS)" and "CSV (Macintosh)" in western Europe. */
enum LegacyEncoding {
    WINDOWS,
    DOS,
    MACINTOSH;

    /** Mac OS Roman from 0x80 on. The JDK has it in the module {@code jdk.charsets}, which a reduced runtime lacks. */
    private static final String UPPER_HALF_OF_MACINTOSH =
            "ÄÅÇÉÑÖÜáàâäãåçéèêëíìîïñóòôöõúùûü†°¢£§•¶ß®©™´¨≠ÆØ∞±≤≥¥µ∂∑∏π∫ªºΩæø"
                    + "¿¡¬√ƒ≈∆«»…\u00A0ÀÃÕŒœ–—“”‘’÷◊ÿŸ⁄€‹›ﬁﬂ‡·‚„‰ÂÊÁËÈÍÎÏÌÓÔ\uF8FFÒÚÛÙıˆ˜¯˘˙˚¸˝˛ˇ";

    String decode(byte[] bytes) {
        return switch (this) {
            case WINDOWS -> new String(bytes, UploadedBytes.WINDOWS_1252);
            case DOS -> new String(bytes, Charset.forName("IBM850"));
            case MACINTOSH -> ofMacintosh(bytes);
        };
    }

    private static String ofMacintosh(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length);
        for (byte next : bytes) {
            text.append(next >= 0 ? (char) next : UPPER_HALF_OF_MACINTOSH.charAt(next - Byte.MIN_VALUE));
        }
        return text.toString();
    }
}
