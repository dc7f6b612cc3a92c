package org.tallystick.application.internal.pages;

import com.google.zxing.DecodeHintType;
import com.google.zxing.NotFoundException;
import com.google.zxing.ReaderException;
import com.google.zxing.ResultPoint;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.multi.qrcode.detector.MultiFinderPatternFinder;
import com.google.zxing.qrcode.decoder.Decoder;
import com.google.zxing.qrcode.detector.Detector;
import com.google.zxing.qrcode.detector.FinderPatternInfo;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One search for a QR code in a frame, with bounded work. A code has a finder pattern in three of its corners. ZXing's own reader
 * tries every three that it sees, and a frame can show over a thousand. For one thread.
 */
final class QrSearch extends Detector {
    /** A frame of pure noise seems to have some 25. */
    private static final int MAX_FINDER_PATTERNS = 64;

    /** The most sets of three patterns that are read as a code. */
    private static final int MAX_ATTEMPTS = 64;

    private int finderPatterns;

    /** Ends ZXing's scan of the frame. */
    private static final class TooManyPatterns extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    QrSearch(BitMatrix frame) {
        super(frame);
    }

    /** The text of the first code that can be read. */
    Optional<String> firstText() throws NotFoundException {
        try {
            FinderPatternInfo[] candidates = new MultiFinderPatternFinder(getImage(), this::count)
                    .findMulti(Map.of(DecodeHintType.TRY_HARDER, true));
            return Stream.of(candidates)
                    .limit(MAX_ATTEMPTS)
                    .flatMap(corners -> textAt(corners).stream())
                    .findFirst();
        } catch (TooManyPatterns e) {
            return Optional.empty();
        }
    }

    private void count(ResultPoint pattern) {
        if (++finderPatterns > MAX_FINDER_PATTERNS) {
            throw new TooManyPatterns();
        }
    }

    private Optional<String> textAt(FinderPatternInfo corners) {
        try {
            BitMatrix modules = processFinderPatternInfo(corners).getBits();
            return Optional.of(new Decoder().decode(modules).getText());
        } catch (ReaderException e) {
            return Optional.empty();
        }
    }
}
