package org.tallystick.officefiles.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;

class XmlElementTest {
    private static XmlElement parse(String xml) throws UnreadableFileException {
        return XmlElement.parse("bank.xml", xml.getBytes(UTF_8));
    }

    @Test
    void pathsIgnorePrefixesAndSkipEmptyTexts() throws UnreadableFileException {
        XmlElement root = parse("<n:A xmlns:n='urn:a'><n:B/><n:C><D> one </D></n:C><n:C><D>two</D></n:C></n:A>");

        assertThat(root.textsAt("A/C/D")).containsExactly("one", "two");
        assertThat(root.textAt("A/X", "A/B", "A/C/D")).isEqualTo("one");
        assertThat(root.textAt("A/D")).isEmpty();
        assertThat(root.descendants("D")).hasSize(2);
    }

    @Test
    void aMissingElementIsNamedWithItsLine() throws UnreadableFileException {
        XmlElement entry = parse("<A>\n\n<Ntry/></A>").required("A/Ntry");
        assertThatThrownBy(() -> entry.required("Amt"))
                .isInstanceOfSatisfying(
                        UnreadableFileException.class,
                        rejection -> assertThat(rejection.location()).isEqualTo("bank.xml:3 Ntry/Amt"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,UTF-8", "UTF-8,windows-1252", "ISO-8859-1,ISO-8859-1", "UTF-16,UTF-16", "UTF-16,UTF-8"})
    void lettersSurviveWhateverEncodingABankDeclares(String declared, String used) throws UnreadableFileException {
        byte[] file = ("<?xml version='1.0' encoding='" + declared + "'?><Nm>Zoë</Nm>").getBytes(Charset.forName(used));
        assertThat(XmlElement.parse("", file).textAt("Nm")).isEqualTo("Zoë");
    }

    @Test
    void entitiesEndlessNestingAndUnknownEncodingsAreRejected() {
        List<String> hostile = List.of(
                "<!DOCTYPE a [<!ENTITY e SYSTEM 'file:///etc/passwd'>]><a>&e;</a>",
                "<a>".repeat(1_000) + "</a>".repeat(1_000),
                "<?xml version='1.0' encoding='none'?><a/>",
                "<a>");
        for (String xml : hostile) {
            assertRejected(file -> XmlElement.parse("", file), xml.getBytes(UTF_8), Problem.BAD_XML);
        }
    }
}
