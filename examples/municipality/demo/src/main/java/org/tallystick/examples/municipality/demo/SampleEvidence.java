package org.tallystick.examples.municipality.demo;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Generates the PDF files that demo residents send with an application. */
public final class SampleEvidence {
    private SampleEvidence() {}

    /** Returns a PDF of one page. The name must consist of ASCII letters, dots and spaces. */
    public static byte[] payslip(String name) {
        String text = "BT /F1 14 Tf 40 120 Td (Loonstrook van " + name + " - demo) Tj ET";
        return pdfWith(
                "<</Type/Catalog/Pages 2 0 R>>",
                "<</Type/Pages/Kids[3 0 R]/Count 1>>",
                "<</Type/Page/Parent 2 0 R/MediaBox[0 0 420 200]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>>>>>",
                "<</Length " + text.length() + ">>stream\n" + text + "\nendstream",
                "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>");
    }

    /** Returns a PDF with these objects, numbered from 1. */
    public static byte[] pdfWith(String... objects) {
        StringBuilder file = new StringBuilder("%PDF-1.4\n");
        StringBuilder table = new StringBuilder("xref\n0 " + (objects.length + 1) + "\n0000000000 65535 f \n");
        for (int i = 0; i < objects.length; i++) {
            table.append(String.format(Locale.ROOT, "%010d 00000 n ", file.length()))
                    .append('\n');
            file.append(i + 1).append(" 0 obj\n").append(objects[i]).append("\nendobj\n");
        }
        String trailer =
                "trailer\n<</Size " + (objects.length + 1) + "/Root 1 0 R>>\nstartxref\n" + file.length() + "\n%%EOF\n";
        return file.append(table).append(trailer).toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
