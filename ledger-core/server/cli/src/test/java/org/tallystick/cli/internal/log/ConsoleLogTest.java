package org.tallystick.cli.internal.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.support.LogScope;

class ConsoleLogTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ConsoleLog log = new ConsoleLog(new PrintStream(output, true, UTF_8));
    private final Logger logger = log.getLogger("org.example.Shop");
    private final LogScope tenant = new LogScope(Map.of(LogScope.LEDGER, "ab12", LogScope.TENANT, "assen"), () -> 0);

    @BeforeEach
    void start() {
        log.setLevels(LogLevels.parse("info"));
        log.setFormat(LogFormat.JSON);
    }

    private String field(String name) throws MalformedException {
        assertThat(output.toString(UTF_8)).hasLineCount(1).endsWith("}\n");
        return JsonText.parse(output.toByteArray()).members().get(name).text();
    }

    @Test
    void anEntryHasTheStandardFields() throws MalformedException {
        log.mdc().put("message", "forged");
        tenant.run(() -> logger.info("sold {}", 3, new IOException("disk\nfull")));

        assertThat(Instant.parse(field("@timestamp"))).isAfter(Instant.EPOCH);
        assertThat(field("log.level")).isEqualTo("INFO");
        assertThat(field("log.logger")).isEqualTo("org.example.Shop");
        assertThat(field("process.thread.name"))
                .isEqualTo(Thread.currentThread().getName());
        assertThat(field("message")).isEqualTo("sold 3");
        assertThat(field("labels.message")).isEqualTo("forged");
        assertThat(field("tallystick.ledger")).isEqualTo("ab12");
        assertThat(field("tallystick.tenant")).isEqualTo("assen");
        assertThat(field("error.type")).isEqualTo("java.io.IOException");
        assertThat(field("error.message")).isEqualTo("disk\nfull");
        assertThat(field("error.stack_trace")).contains("\n\tat " + ConsoleLogTest.class.getName());
    }

    @Test
    void everyCharacterSurvivesOnOneLine() throws MalformedException {
        for (int first = 0; first < 0x11000; first += 0x2000) {
            String text = IntStream.range(first, first + 0x2000)
                    .filter(code -> Character.getType(code) != Character.SURROGATE)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            output.reset();
            logger.info("{}", text);
            assertThat(field("message")).isEqualTo(text);
        }
    }

    @Test
    void aHugeMessageALoneSurrogateAndABrokenExceptionStillGiveAnEntry() {
        RuntimeException broken = new RuntimeException() {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
                throw new IllegalStateException();
            }
        };

        logger.info("\ud800" + "\0".repeat(1_000_000), broken);

        assertThat(output.toString(UTF_8))
                .hasLineCount(1)
                .hasSizeLessThan(250_000)
                .contains("\"message\":\"\\ud800\\u0000", "which cannot be printed");
    }

    @Test
    void aPrintedLineBecomesAnEntry() throws MalformedException {
        PrintStream printed = log.streamTo("stdout");
        printed.print("caf\u00e9 ");
        printed.println("\"open\"\n");

        assertThat(field("message")).isEqualTo("caf\u00e9 \"open\"");
    }

    @Test
    void textNamesTheTenant() {
        log.setFormat(LogFormat.TEXT);
        tenant.run(() -> logger.info("sold"));

        assertThat(output.toString(UTF_8)).endsWith("] INFO Shop - [assen] sold\n");
    }

    @Test
    void theLongestMatchingNameDecidesTheLevel() {
        log.setLevels(LogLevels.parse("WARN, org.example = debug,org.example.Till=off"));

        assertThat(logger.isDebugEnabled()).isTrue();
        assertThat(log.getLogger("org.example.Till").isErrorEnabled()).isFalse();
        assertThat(log.getLogger("org.examples").isInfoEnabled()).isFalse();
        assertThat(log.getLogger("org.examples").isWarnEnabled()).isTrue();
        assertThatIllegalArgumentException().isThrownBy(() -> LogLevels.parse("loud"));
    }
}
