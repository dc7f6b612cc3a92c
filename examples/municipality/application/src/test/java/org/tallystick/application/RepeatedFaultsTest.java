package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Projection.Selection;
import org.tallystick.api.RevertedException;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.fixtures.Town;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.projection.SqlProjection;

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
            SqlTables lists = application.kit().lists();
            application.read(
                    Browse.class,
                    Access.ANYONE,
                    (read, request) -> lists.select("select name from absent", row -> row.getString(1)));
        }
    }

    @Test
    @Tag("slow")
    void eachKindOfFaultIsLoggedOnce(@TempDir Path directory) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream standardError = System.err;
        try (KitFixture fixture = new KitFixture(directory, Unlucky::new, "town")) {
            ApplicationClient nonMember = fixture.open(UnaryOperator.identity()).nonMember(0);
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));

            assertThat(nonMember.call(new Pay())).isEqualTo("paid"); // the client tries again by itself
            for (int i = 0; i < REPEATS; i++) {
                assertThatException().isThrownBy(() -> nonMember.call(new Grant()));
                assertThatException().isThrownBy(() -> nonMember.call(new Browse()));
            }
        } finally {
            System.setErr(standardError);
        }

        assertThat(List.of("cannot serve", "was rejected", "cannot create an index", "invalid query"))
                .allSatisfy(entry -> assertThat(withoutCounts(log))
                        .filteredOn(line -> line.contains(entry))
                        .hasSize(1));
        assertThat(log.toString(StandardCharsets.UTF_8)).containsPattern("was rejected.*\\(repeated \\d+ time");
    }

    @Test
    void eachStateOfAListsDatabaseIsLoggedOnceAndInOneLine(@TempDir Path directory) {
        AtomicReference<SQLException> fault = new AtomicReference<>();
        SqlProjection lists = SqlProjection.into(failingForThisThread(fault));
        Selection all = new Selection(
                new ContractId("grants"), "given", List.of(), Optional.empty(), false, Optional.empty(), 1);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream standardError = System.err;
        try (Ledger ledger = Town.node(directory).service(lists).open()) {
            ledger.ready().join();
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> lists.list(all) != null);
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));

            for (int i = 0; i < REPEATS; i++) {
                for (String state : List.of("08001", "53300")) {
                    fault.set(new SQLException("secret\nattempt " + i, state));
                    assertThatThrownBy(() -> lists.list(all))
                            .isInstanceOf(LedgerBusyException.class)
                            .hasMessageNotContaining("secret");
                }
            }
        } finally {
            System.setErr(standardError);
        }

        assertThat(withoutCounts(log))
                .filteredOn(line -> line.contains("attempt"))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("WARN", "a table query failed (SQL state 08001)", "attempt 0"),
                        line -> assertThat(line)
                                .contains("WARN", "a table query failed (SQL state 53300)", "attempt 0"));
    }

    private static List<String> withoutCounts(ByteArrayOutputStream log) {
        return log.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.contains(" (repeated "))
                .toList();
    }

    /** The projection's own thread still gets connections. */
    private static DataSource failingForThisThread(AtomicReference<SQLException> fault) {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:repeated-faults");
        Thread reader = Thread.currentThread();
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (fault.get() != null && Thread.currentThread().equals(reader)) {
                throw fault.get();
            }
            return method.invoke(database, arguments);
        };
        return (DataSource) Proxy.newProxyInstance(
                RepeatedFaultsTest.class.getClassLoader(), new Class<?>[] {DataSource.class}, handler);
    }
}
