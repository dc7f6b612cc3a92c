package org.tallystick.application.internal.pages;

import com.google.zxing.PlanarYUVLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.WriterException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Renders QR codes for the web UI, and decodes them for browsers that cannot. Nothing is stored or logged. */
public final class QrCodes {
    /** The width and height of a camera frame, in pixels. */
    static final int FRAME_SIDE = 640;

    private static final Pattern DRAWABLE = Pattern.compile("[ -~]{1,1000}");

    /** The white modules around a code that ISO/IEC 18004 demands. */
    private static final int QUIET_ZONE = 4;

    /** Up to this length a code is small enough to afford the redundancy that a folded letter needs. */
    private static final int MAX_LENGTH_FOR_PAPER = 200;

    /**
     * The pattern of a code.
     *
     * @param size modules on each side, with the quiet zone
     * @param path the dark modules, as SVG path data
     */
    public record QrPattern(int size, String path) {}

    private QrCodes() {}

    /** Throws {@link IllegalArgumentException} unless the text has 1 to 1,000 printable ASCII characters. */
    public static QrPattern draw(String text) {
        if (!DRAWABLE.matcher(text).matches()) {
            throw new IllegalArgumentException("a QR code must contain 1 to 1000 printable ASCII characters");
        }
        ErrorCorrectionLevel level =
                text.length() <= MAX_LENGTH_FOR_PAPER ? ErrorCorrectionLevel.M : ErrorCorrectionLevel.L;
        try {
            ByteMatrix modules = Encoder.encode(text, level).getMatrix();
            return new QrPattern(modules.getWidth() + 2 * QUIET_ZONE, pathOf(modules));
        } catch (WriterException e) {
            throw new IllegalStateException("1000 characters fit a QR code", e);
        }
    }

    /** One rectangle for each run of dark modules. */
    private static String pathOf(ByteMatrix modules) {
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < modules.getHeight(); y++) {
            int run = 0;
            for (int x = 0; x <= modules.getWidth(); x++) {
                if (x < modules.getWidth() && modules.get(x, y) == 1) {
                    run++;
                } else if (run > 0) {
                    path.append("M" + (QUIET_ZONE + x - run) + " " + (QUIET_ZONE + y) + "h" + run + "v1h-" + run + "z");
                    run = 0;
                }
            }
        }
        return path.toString();
    }

    /**
     * Decodes a QR code in a camera frame; empty if there is none, or too many candidate patterns.
     *
     * @param frame 640 by 640 greyscale values, gzip-compressed; trailing data is not decompressed
     * @throws IllegalArgumentException if the frame has any other format
     */
    public static Optional<String> read(byte[] frame) {
        PlanarYUVLuminanceSource grey = new PlanarYUVLuminanceSource(
                unpack(frame), FRAME_SIDE, FRAME_SIDE, 0, 0, FRAME_SIDE, FRAME_SIDE, false);
        try {
            return new QrSearch(new HybridBinarizer(grey).getBlackMatrix()).firstText();
        } catch (ReaderException e) {
            return Optional.empty();
        }
    }

    private static byte[] unpack(byte[] frame) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(frame))) {
            byte[] grey = in.readNBytes(FRAME_SIDE * FRAME_SIDE);
            if (grey.length < FRAME_SIDE * FRAME_SIDE) {
                throw new IllegalArgumentException("a frame must have 640 by 640 grey values");
            }
            return grey;
        } catch (IOException e) {
            throw new IllegalArgumentException("a frame must be gzip-compressed", e);
        }
    }
}
