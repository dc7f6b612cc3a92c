package org.tallystick.application;

import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.internal.pages.QrCodes;
import org.tallystick.contract.Blob;
import org.tallystick.model.MaxItems;

/**
 * The operations behind {@code qrCodes} and {@code scanWithCamera} in the web UI. The server sees the text of each code but
 * does not store it. Both cost milliseconds of CPU time, so the application controls who may call them.
 */
public final class QrOperations {
    /** The maximum total number of characters per request. */
    private static final int MAX_CHARACTERS = 10_000;

    /** Renders QR codes for strings of 1 to 1,000 printable ASCII characters; at most 10,000 characters in total. */
    public record DrawQrCodes(@MaxItems(100) List<String> texts) implements Operation.Read<List<QrDrawing>> {
        /** Omits the texts, which may be secret. */
        @Override
        public String toString() {
            return texts.size() + " QR codes";
        }
    }

    /** The number of modules per side, including the quiet zone, and the dark modules as SVG path data. */
    public record QrDrawing(int size, String path) {}

    /** Decodes a QR code from a gzip-compressed 640 by 640 greyscale frame. */
    public record ReadQrCode(Blob frame) implements Operation.Read<Optional<String>> {}

    private QrOperations() {}

    /**
     * Registers both operations.
     *
     * @param drawers the callers that may display or print codes
     * @param scanners the callers that may scan codes; a browser without native support sends about five frames per second
     *     while scanning
     */
    public static void install(Operations operations, Access drawers, Access scanners) {
        operations.read(DrawQrCodes.class, drawers, (draw, request) -> draw(draw.texts()));
        operations.read(ReadQrCode.class, scanners, (read, request) -> {
            try (InputStream frame = read.frame().open()) {
                return QrCodes.read(frame.readAllBytes());
            }
        });
    }

    static List<QrDrawing> draw(List<String> texts) {
        Operation.require(texts.stream().mapToInt(String::length).sum() <= MAX_CHARACTERS, "TooLarge");
        return texts.stream()
                .map(QrCodes::draw)
                .map(pattern -> new QrDrawing(pattern.size(), pattern.path()))
                .toList();
    }
}
