package org.tallystick.officefiles.lists;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.internal.UploadedBytes;
import org.tallystick.officefiles.lists.ListSheet.Line;

/** A workbook of one sheet, of which each test replaces some parts. */
class WorkbookReaderTest {
    private static final String TYPES = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String SHEET = "xl/sheet.xml";
    private static final int MAX_BYTES = 256 << 10;

    private final Map<String, byte[]> parts = new TreeMap<>();

    WorkbookReaderTest() {
        put("[Content_Types].xml", """
                <Types><Override PartName="/xl/workbook.xml" ContentType="~sheet.main+xml"/>
                <Override PartName="/xl/styles.xml" ContentType="~styles+xml"/>
                <Override PartName="/xl/texts.xml" ContentType="~sharedStrings+xml"/></Types>""".replace("~", TYPES));
        put("xl/_rels/workbook.xml.rels", "<r><Relationship Id='a' Type='worksheet' Target='sheet.xml'/></r>");
        put(
                "xl/workbook.xml",
                "<workbook xmlns:r='" + RELATIONS + "'><sheets><sheet name='S' r:id='a'/></sheets></workbook>");
        put("xl/texts.xml", "<sst/>");
        useFormat("General");
    }

    private void put(String name, String xml) {
        parts.put(name, xml.getBytes(UTF_8));
    }

    private void useFormat(String code) {
        put(
                "xl/styles.xml",
                "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='" + code + "'/></numFmts>"
                        + "<cellXfs><xf numFmtId='164'/></cellXfs></styleSheet>");
    }

    private static String sheet(String rows, String after) {
        return "<worksheet><sheetData>" + rows + "</sheetData>" + after + "</worksheet>";
    }

    private List<Line> read(String rows, String after) throws IOException, UnreadableFileException {
        put(SHEET, sheet(rows, after));
        return read();
    }

    private List<Line> read() throws IOException, UnreadableFileException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, byte[]> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue());
            }
        }
        return ListReader.read(file.toByteArray(), MAX_BYTES).get(0).lines();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "d-m-yyyy|60|60",
                "d-m-yyyy|61|1900-03-01",
                "d-m-yyyy|42036.999999999993|2015-02-02",
                "d-m-yyyy|1E+300|1~",
                "0.0 \"days\"|7.5|7.5",
                "[Red]0\\h|7|7",
                "h:mm|0.99999999|24:00",
                "h:mm|-0.5|-0.5",
                "[mm]|0.0003472222222|0:00:30",
                "0%|0.000|0%",
                "000|-7|-7",
                "000|1234|1234",
                "General|0.30000000000000004|0.3",
                "General|1E-401|#N/A"
            })
    void aNumberIsReadAtTheEdgesOfItsFormat(String format, String stored, String shown) throws Exception {
        useFormat(format);

        assertThat(read("<row><c s='0'><v>" + stored + "</v></c></row>", "")
                        .get(0)
                        .cells())
                .containsExactly(shown.replace("~", "0".repeat(300)));
    }

    @Test
    void rowsAscendWhateverNumbersTheyClaim() throws Exception {
        String cell = "<c><v>1</v></c></row>";

        assertThat(read("<row r='5'>" + cell + "<row r='5'>" + cell + "<row r='2'>" + cell, ""))
                .extracting(Line::number)
                .containsExactly(5, 6, 7);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,UTF-8,''",
        "UTF-8,UTF-8,\uFEFF",
        "UTF-16,UTF-16,''",
        "UTF-16,UTF-16LE,\uFEFF",
        "ISO-8859-1,ISO-8859-1,''"
    })
    void lettersAndFormulasAreReadInEachEncoding(String declared, String used, String mark) throws Exception {
        String row = "<row><c t='str'><f t='shared' si='0' ref='A1'>B1</f><v>Zoë</v></c></row>";
        String part = mark + "<?xml version='1.0' encoding='" + declared + "'?>\r\n" + sheet(row, "");
        parts.put(SHEET, part.getBytes(Charset.forName(used)));

        assertThat(read().get(0).cells()).containsExactly("Zoë");
    }

    /** In Shift JIS the letter consumes the next bracket, so the comment never starts. Column ZZZZZZ would exhaust memory. */
    @Test
    void noEncodingShowsTheLibraryACellThatTheSurveyHasNotSeen() throws Exception {
        String declaration = "<?xml version='1.0'" + " ".repeat(100) + "encoding='Shift_JIS'?>";
        String row = "<row><c><v>1</v></c><![CDATA[à]]><!-- ]]><c><v>2</v></c> --></row>";
        parts.put(SHEET, (declaration + sheet(row, "")).getBytes(ISO_8859_1));

        assertThat(read().get(0).cells()).containsExactly("1");
    }

    /** No line would count that text, so every row could have it searched again. Searched, it would exceed the bound here. */
    @Test
    void theTextOfACellThatAMergedOneCoversIsNotRead() throws Exception {
        put("xl/texts.xml", "<sst><si><t>" + "x".repeat(MAX_BYTES / 2) + "</t></si></sst>");
        String rows = "<row><c><v>1</v></c><c><v>2</v></c></row><row>" + "<c t='s'><v>0</v></c>".repeat(2) + "</row>";

        assertThat(read(rows, "<mergeCell ref='A1:A2'/><mergeCell ref='B1:B2'/>")
                        .get(1)
                        .cells())
                .containsExactly("1", "2");
    }

    @Test
    void theIdOfAFormatIsShortSinceEachCellParsesIt() {
        put("xl/styles.xml", "<styleSheet><cellXfs><xf numFmtId='" + "0".repeat(11) + "'/></cellXfs></styleSheet>");

        assertThatThrownBy(() -> read("<row><c s='0'><v>1</v></c></row>", "")).hasMessage("TOO_LARGE at xl/styles.xml");
    }

    @Test
    void emptyRowsCountAsWideAsTheWidestBeforeThem() throws Exception {
        String wide = "<row><c r='XFD1'><v>1</v></c></row>";

        assertThat(read(wide + "<row/>".repeat(511), "")).hasSize(1);
        assertThat(read("<row/>".repeat(512) + wide, "")).hasSize(1);
        assertThatThrownBy(() -> read(wide + "<row/>".repeat(512), "")).hasMessage("TOO_LARGE at :513");
    }

    @Test
    void theLastLineCountsForTheBoundToo() throws Exception {
        int maxLines = 200_000 / (UploadedBytes.MAX_BYTES / MAX_BYTES);
        String row = "<row><c><v>1</v></c></row>";

        assertThat(read(row.repeat(maxLines), "")).hasSize(maxLines);
        assertThatThrownBy(() -> read(row.repeat(maxLines + 1), "")).hasMessageStartingWith("TOO_LARGE");
    }
}
