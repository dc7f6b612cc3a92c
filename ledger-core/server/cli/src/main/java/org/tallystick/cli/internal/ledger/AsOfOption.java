package org.tallystick.cli.internal.ledger;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.tallystick.api.AsOf;
import org.tallystick.cli.internal.console.Exit;
import picocli.CommandLine.Option;

/** The option of the commands that can read an earlier value. */
final class AsOfOption {
    @Option(
            names = "--as-of",
            paramLabel = "HEIGHT|TIME",
            description = "Print the value after a block, or at a time such as 2026-01-31T09:00:00Z.")
    private String text;

    Optional<AsOf> value() {
        return Optional.ofNullable(text).map(AsOfOption::parse);
    }

    private static AsOf parse(String text) {
        try {
            return text.matches("[0-9]{1,18}") ? AsOf.height(Long.parseLong(text)) : AsOf.time(Instant.parse(text));
        } catch (DateTimeParseException e) {
            throw Exit.USAGE.because("--as-of needs a height, or a time such as 2026-01-31T09:00:00Z, not " + text);
        }
    }
}
