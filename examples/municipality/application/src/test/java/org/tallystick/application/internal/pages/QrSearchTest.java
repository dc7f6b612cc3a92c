package org.tallystick.application.internal.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.NotFoundException;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import org.junit.jupiter.api.Test;

class QrSearchTest {
    private static final String TEXT = "A0123456789";
    private static final int CODE_SIDE = 21;
    private static final int FINDER_SIDE = 7;

    private final BitMatrix frame = new BitMatrix(320);

    /** Draws a square from the code's upper left corner. */
    private void draw(int modules, int left, int top, int pixels) throws WriterException {
        ByteMatrix code = Encoder.encode(TEXT, ErrorCorrectionLevel.M).getMatrix();
        for (int y = 0; y < modules; y++) {
            for (int x = 0; x < modules; x++) {
                if (code.get(x, y) == 1) {
                    frame.setRegion(left + x * pixels, top + y * pixels, pixels, pixels);
                }
            }
        }
    }

    private void drawLoneFinderPatterns(int count) throws WriterException {
        for (int i = 0; i < count; i++) {
            draw(FINDER_SIDE, 10 + i % 10 * 30, 120 + i / 10 * 28, 3);
        }
    }

    @Test
    void aCodeIsReadFromEachSide() throws WriterException, NotFoundException {
        draw(CODE_SIDE, 10, 10, 4);

        for (int turns = 0; turns < 4; turns++) {
            assertThat(new QrSearch(frame).firstText()).contains(TEXT);
            frame.rotate90();
        }
    }

    @Test
    void aCodeThatCannotBeReadHidesNoOther() throws WriterException, NotFoundException {
        draw(CODE_SIDE, 10, 10, 5);
        frame.setRegion(55, 10, 20, 105);
        frame.setRegion(55, 55, 60, 60);
        assertThat(new QrSearch(frame).firstText()).isEmpty();

        draw(CODE_SIDE, 200, 200, 3);

        assertThat(new QrSearch(frame).firstText()).contains(TEXT);
    }

    @Test
    void aFrameMayShowSixtyFourFinderPatterns() throws WriterException, NotFoundException {
        draw(CODE_SIDE, 6, 6, 5);

        drawLoneFinderPatterns(61);
        assertThat(new QrSearch(frame).firstText()).contains(TEXT);

        drawLoneFinderPatterns(62);
        assertThat(new QrSearch(frame).firstText()).isEmpty();
    }
}
