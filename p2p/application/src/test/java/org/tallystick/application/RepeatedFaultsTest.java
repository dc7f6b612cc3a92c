package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.RevertedException;
import org.tallystick.model.LedgerException;

/** A client that repeats a request which fails does not fill the log. */
class RepeatedFaultsTest {
    private static final int REPEATS = 3;

    record Pay() implements Operation.Read<String> {}

    record Grant() implements Operation.Read<String> {}

    record Browse() implements Operation.Read<List<String>> {}

    /** Its ledger is away for some attempts, its mandate is withdrawn, and its index and query are wrong. */
    private static final class Unlucky extends Application {
        private final AtomicInteger payments = new AtomicInteger();

        @Override
        public String name() {
            return "unlucky";
        }

        @Override
        protected void define(Definition application) {
            application.index("absent", "name");
            application.read(Pay.class, Access.ANYONE, (read, request) -> {
                if (payments.incrementAndGet() <= REPEATS) {
                    throw new LedgerException("the device is away");
                }
                return "paid";
            });
            application.read(Grant.class, Access.ANYONE, (read, request) -> {
                throw new RevertedException("MissingRole", "");
            });
            Lists lists = application.kit().lists();
            application.read(
                    Browse.class,
                    Access.ANYONE,
                    (read, request) -> lists.select("select name from absent", row -> row.getString(1)));
        }
    }

    @Test
    void eachKindOfFaultIsLoggedOnce(@TempDir Path directory) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream standardError = System.err;
        try (KitFixture fixture = new KitFixture(directory, Unlucky::new, "town")) {
            ApplicationClient stranger = fixture.open(UnaryOperator.identity()).stranger(0);
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));

            assertThat(stranger.call(new Pay())).isEqualTo("paid"); // the client tries again by itself
            for (int i = 0; i < REPEATS; i++) {
                assertThatException().isThrownBy(() -> stranger.call(new Grant()));
                assertThatException().isThrownBy(() -> stranger.call(new Browse()));
            }
        } finally {
            System.setErr(standardError);
        }

        assertThat(List.of("cannot serve", "was refused", "an index cannot be made", "a query is wrong"))
                .allSatisfy(entry ->
                        assertThat(log.toString(StandardCharsets.UTF_8)).containsOnlyOnce(entry));
    }
}
