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
    /** All texts of one request have at most this many characters together. */
    private static final int MAX_CHARACTERS = 10_000;

    /** Draws texts of 1 to 1,000 printable characters of ASCII; at most 10,000 together. */
    public record DrawQrCodes(@MaxItems(100) List<String> texts) implements Operation.Read<List<QrDrawing>> {
        /** Without the texts, which may be secrets. */
        @Override
        public String toString() {
            return texts.size() + " QR codes";
        }
    }

    /** The modules on each side, with the quiet zone, and the dark ones as SVG path data. */
    public record QrDrawing(int size, String path) {}

    /** Reads a code in 640 by 640 grey values, packed with gzip. */
    public record ReadQrCode(Blob frame) implements Operation.Read<Optional<String>> {}

    private QrOperations() {}

    /**
     * Registers both operations.
     *
     * @param drawers who show or print codes
     * @param scanners who read them; a browser that cannot do that itself sends about five frames a second while it scans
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
