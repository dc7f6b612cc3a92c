package org.tallystick.application.internal.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.application.internal.pages.QrCodes.FRAME_SIDE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QrCodesTest {
    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static byte[] photograph(QrCodes.QrPattern pattern) {
        byte[] grey = new byte[FRAME_SIDE * FRAME_SIDE];
        Arrays.fill(grey, (byte) 0xf0);
        int scale = FRAME_SIDE / pattern.size();
        Matcher runs = Pattern.compile("M(\\d+) (\\d+)h(\\d+)v1h-\\3z").matcher(pattern.path());
        while (runs.find()) {
            for (int line = 0; line < scale; line++) {
                int y = Integer.parseInt(runs.group(2)) * scale + line;
                int start = y * FRAME_SIDE + Integer.parseInt(runs.group(1)) * scale;
                Arrays.fill(grey, start, start + Integer.parseInt(runs.group(3)) * scale, (byte) 0);
            }
        }
        return grey;
    }

    @Test
    void whatIsDrawnIsRead() throws IOException {
        for (String text : List.of("A", "A0123456789ABCDEFGHJ", "a~".repeat(500))) {
            assertThat(QrCodes.read(gzip(photograph(QrCodes.draw(text))))).contains(text);
        }
    }

    @Test
    void aFrameWithoutACodeGivesNothing() throws IOException {
        assertThat(QrCodes.read(gzip(new byte[FRAME_SIDE * FRAME_SIDE]))).isEmpty();
    }

    /** Trying every three of these patterns would take a processor for an hour. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aFrameFullOfFinderPatternsGivesNothing() throws IOException {
        int modulePixels = 2;
        int pitch = 9; // the seven modules of a pattern, and a white one on each side
        byte[] grey = new byte[FRAME_SIDE * FRAME_SIDE];
        for (int pixel = 0; pixel < grey.length; pixel++) {
            int x = pixel % FRAME_SIDE / modulePixels % pitch;
            int y = pixel / FRAME_SIDE / modulePixels % pitch;
            int ring = Math.max(Math.abs(x - pitch / 2), Math.abs(y - pitch / 2));
            grey[pixel] = (byte) (ring == 2 || ring == 4 ? 0xf0 : 0);
        }

        assertThat(QrCodes.read(gzip(grey))).isEmpty();
    }

    @Test
    void oneOfFourCodesInAFrameIsRead() throws IOException {
        byte[] one = photograph(QrCodes.draw("A0123456789ABCDEFGHJ"));
        byte[] four = new byte[one.length];
        for (int pixel = 0; pixel < four.length; pixel++) {
            int x = 2 * (pixel % FRAME_SIDE) % FRAME_SIDE;
            int y = 2 * (pixel / FRAME_SIDE) % FRAME_SIDE;
            four[pixel] = one[y * FRAME_SIDE + x];
        }

        assertThat(QrCodes.read(gzip(four))).contains("A0123456789ABCDEFGHJ");
    }

    @Test
    void whatIsNoTextOrNoFrameIsRejected() throws IOException {
        for (String text : List.of("", "two\nlines", "x".repeat(1_001))) {
            assertThatIllegalArgumentException().isThrownBy(() -> QrCodes.draw(text));
        }
        for (byte[] frame : List.of(new byte[9], gzip(new byte[9]))) {
            assertThatIllegalArgumentException().isThrownBy(() -> QrCodes.read(frame));
        }
    }
}
