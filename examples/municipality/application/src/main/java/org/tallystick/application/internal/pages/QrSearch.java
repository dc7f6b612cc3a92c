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
 * Detects a QR code in one frame, with bounded work. A code has a finder pattern in three of its corners. ZXing's own reader
 * tries every triple, and a frame can contain over a thousand patterns. Not thread-safe.
 */
final class QrSearch extends Detector {
    /** A frame of pure noise yields about 25 false positives. */
    private static final int MAX_FINDER_PATTERNS = 64;

    /** The maximum number of pattern triples to decode. */
    private static final int MAX_ATTEMPTS = 64;

    private int finderPatterns;

    /** Aborts ZXing's scan of the frame. */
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
