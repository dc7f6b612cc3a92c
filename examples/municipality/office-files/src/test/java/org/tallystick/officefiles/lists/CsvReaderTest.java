package org.tallystick.officefiles.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.internal.UploadedBytes;

class CsvReaderTest {
    private static List<List<String>> cellsOf(byte[] file) throws UnreadableFileException {
        return ListReader.read(file).get(0).lines().stream()
                .map(ListSheet.Line::cells)
                .toList();
    }

    private static List<List<String>> cellsOf(String text) throws UnreadableFileException {
        return cellsOf(text.getBytes(UTF_8));
    }

    @Test
    void decimalCommasAndQuotedSeparatorsDoNotMisleadTheGuess() throws UnreadableFileException {
        assertThat(cellsOf("name;amount\nAnna;12,50\nBram;7,00")).contains(List.of("Anna", "12,50"));
        assertThat(cellsOf("\"a;b;c\",1\n\"d;e;f\",2")).contains(List.of("a;b;c", "1"));
        assertThat(cellsOf("only\none")).containsExactly(List.of("only"), List.of("one"));
    }

    @Test
    void linesThatWerePastedTogetherKeepTheirOwnEncodings() throws UnreadableFileException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes("Łukasz;1\r\n".getBytes(UTF_8));
        file.writeBytes("Zoë;2\r".getBytes(UploadedBytes.WINDOWS_1252));
        assertThat(cellsOf(file.toByteArray())).containsExactly(List.of("Łukasz", "1"), List.of("Zoë", "2"));
    }

    @Test
    void aTextFormulaGivesItsDigitsAndInvisibleSignsGo() throws UnreadableFileException {
        assertThat(cellsOf("=\"0123\";=1+1;12\u200b34;\" a\n\u00a0b \""))
                .containsExactly(List.of("0123", "=1+1", "1234", "a b"));
    }

    @Test
    void emptyLinesAreLeftOutButCounted() throws UnreadableFileException {
        assertThat(ListReader.read("a;b\n\n ; \nc;d".getBytes(UTF_8)).get(0).lines())
                .extracting(ListSheet.Line::number)
                .containsExactly(1, 4);
    }

    @Test
    void aQuoteThatStaysOpenIsNamedWhereItStarts() {
        assertThatThrownBy(() -> cellsOf("a;b\nc;\"d\ne;f\ng;h"))
                .isInstanceOfSatisfying(UnreadableFileException.class, rejection -> {
                    assertThat(rejection.problem()).isEqualTo(Problem.OPEN_QUOTE);
                    assertThat(rejection.location()).isEqualTo(":2");
                });
    }
}
