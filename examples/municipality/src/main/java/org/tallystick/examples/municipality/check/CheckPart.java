package org.tallystick.examples.municipality.check;

import java.net.URL;
import java.util.Map;
import java.util.Objects;
import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The page on which a stranger checks a certificate. It has no operation, since the service must not learn of a check. */
public final class CheckPart {
    private static final String QR_READER =
            "/META-INF/resources/webjars/html5-qrcode/2.2.1/third_party/zxing-js.umd.min.js";

    private CheckPart() {}

    /** Serves the library with which a browser reads QR codes by itself. */
    public static void install(Organisation organisation, Definition application) {
        URL reader = Objects.requireNonNull(CheckPart.class.getResource(QR_READER), "the jar html5-qrcode is missing");
        application.files(Map.of("common/zxing.js", reader));
    }
}
