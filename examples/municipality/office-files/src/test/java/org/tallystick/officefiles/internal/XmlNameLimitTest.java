package org.tallystick.officefiles.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.xml.sax.helpers.DefaultHandler;

class XmlNameLimitTest {
    /** Repeats some markup, each time with another number for its {@code #}. */
    private static void scan(String markup) throws UnreadableFileException {
        String document = IntStream.range(0, XmlNameLimit.MAX_NAMES)
                .mapToObj(number -> markup.replace("#", Integer.toString(number)))
                .collect(Collectors.joining("", "<root>", "</root>"));
        XmlElement.scan("part.xml", document.getBytes(UTF_8), new DefaultHandler());
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a#/>", "<a b#=''/>", "<a xmlns:p#='urn:x'/>", "<a xmlns='urn:#'/>", "<?target# data?>"})
    void namesOfEveryKindMayRepeatButNotKeepChanging(String markup) throws UnreadableFileException {
        scan(markup.replace("#", "1"));

        assertThatThrownBy(() -> scan(markup))
                .isInstanceOfSatisfying(
                        UnreadableFileException.class,
                        rejection -> assertThat(rejection.problem()).isEqualTo(Problem.TOO_LARGE));
    }

    @Test
    void fewNamespacesAreDeclaredConcurrentlyThoughTheirNamesRepeat() throws UnreadableFileException {
        String half = "<a" + SampleFiles.numbered(128, number -> " xmlns:p" + number + "='urn:x'") + ">";
        SampleFiles.FileUse scan = file -> XmlElement.scan("part.xml", file, new DefaultHandler());

        scan.accept(("<root>" + (half + half + "</a></a>").repeat(2) + "</root>").getBytes(UTF_8));
        SampleFiles.assertRejected(
                scan, (half + half + "<a xmlns='urn:x'/></a></a>").getBytes(UTF_8), Problem.TOO_LARGE);
    }
}
