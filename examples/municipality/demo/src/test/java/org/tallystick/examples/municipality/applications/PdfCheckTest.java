package org.tallystick.examples.municipality.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.municipality.demo.SampleEvidence;

class PdfCheckTest {
    private static byte[] deflate(byte[] content) throws IOException {
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(deflated)) {
            out.write(content);
        }
        return deflated.toByteArray();
    }

    private static String objectStream(byte[] content) throws IOException {
        return "<</Type/ObjStm/N 1/First 4/Length 9 0 R/Filter/FlateDecode>>stream\n"
                + new String(deflate(content), StandardCharsets.ISO_8859_1) + "\nendstream";
    }

    private static boolean accepts(String... objects) {
        return PdfCheck.isPlainPdf(SampleEvidence.pdfWith(objects));
    }

    @Test
    void acceptsADocumentWithOrWithoutCompressedObjects() throws IOException {
        assertThat(PdfCheck.isPlainPdf(SampleEvidence.payslip("S. de Boer"))).isTrue();
        assertThat(accepts(objectStream("<</Type/Catalog>>".getBytes(StandardCharsets.US_ASCII))))
                .isTrue();
    }

    @Test
    void rejectsOtherAndTruncatedFiles() {
        byte[] whole = SampleEvidence.payslip("S. de Boer");
        assertThat(PdfCheck.isPlainPdf(Arrays.copyOf(whole, whole.length - 10))).isFalse();
        assertThat(PdfCheck.isPlainPdf(new byte[0])).isFalse();
        assertThat(PdfCheck.isPlainPdf(
                        "%PDF-1.4 <html> /Catalog startxref 9 %%EOF".getBytes(StandardCharsets.US_ASCII)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/S/JavaScript",
                "/S /J#61va#53cript",
                "/S/#4caunch",
                "/Type/EmbeddedFile",
                "/Encrypt 2 0 R",
                "/S/GoToR",
                "/S/SubmitForm"
            })
    void rejectsActiveContentAlsoIfItIsEscapedOrCompressed(String entry) throws IOException {
        String object = "<<" + entry + ">>";
        assertThat(accepts("<</Type/Catalog>>", object)).isFalse();
        assertThat(accepts("<</Type/Catalog>>", objectStream(object.getBytes(StandardCharsets.US_ASCII))))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[/FlateDecode/FlateDecode]", "7 0 R", "/FlateDecode/DecodeParms<</Predictor 12>>"})
    void rejectsObjectsBehindAFurtherFilter(String filter) throws IOException {
        String hidden = objectStream(deflate("<</S/JavaScript>>".repeat(9).getBytes(StandardCharsets.US_ASCII)));
        assertThat(accepts("<</Type/Catalog>>", hidden.replace("/FlateDecode", " " + filter)))
                .isFalse();
    }

    @Test
    void rejectsADecompressionBomb() throws IOException {
        assertThat(accepts("<</Type/Catalog>>", objectStream(new byte[5 << 20])))
                .isFalse();
    }
}
