package org.tallystick.examples.municipality.check;

import java.net.URL;
import java.util.Map;
import java.util.Objects;
import org.tallystick.application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The public certificate verification page. It has no operations, because the service must not learn of a verification. */
public final class CheckPart {
    private static final String QR_READER =
            "/META-INF/resources/webjars/html5-qrcode/2.2.1/third_party/zxing-js.umd.min.js";

    private CheckPart() {}

    /** Serves the library for decoding QR codes in the browser. */
    public static void install(Organisation organisation, Definition application) {
        URL reader = Objects.requireNonNull(CheckPart.class.getResource(QR_READER), "the jar html5-qrcode is missing");
        application.files(Map.of("common/zxing.js", reader));
    }
}
