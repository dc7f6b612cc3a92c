package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.tallystick.application.KitFixture;

/** Before a pool that restores nothing. */
class SqlConnectionsTest {
    private static final int POOLS_TIMEOUT = 7;

    private final List<Pooled> handedOut = new CopyOnWriteArrayList<>();
    private final SqlConnections database = new SqlConnections(stub(DataSource.class, (self, method, given) -> {
        Pooled pooled = new Pooled();
        handedOut.add(pooled);
        return stub(Connection.class, (connection, called, arguments) -> pooled.answer(called.getName(), arguments));
    }));
    private String failingMethod = "";

    private final class Pooled {
        final List<String> ends = new ArrayList<>();
        Object timeout = POOLS_TIMEOUT;
        Object autoCommit = true;

        Object answer(String method, Object[] arguments) throws SQLException {
            if (method.equals(failingMethod)) {
                throw new SQLException("made for the test");
            }
            switch (method) {
                case "getNetworkTimeout" -> {
                    return timeout;
                }
                case "getAutoCommit" -> {
                    return autoCommit;
                }
                case "setNetworkTimeout" -> timeout = arguments[1];
                case "setAutoCommit" -> autoCommit = arguments[0];
                default -> ends.add(method);
            }
            return null;
        }
    }

    private static <T> T stub(Class<T> type, InvocationHandler responses) {
        return type.cast(
                Proxy.newProxyInstance(SqlConnectionsTest.class.getClassLoader(), new Class<?>[] {type}, responses));
    }

    @Test
    void noWorkWaitsForTheNetworkForEverAndThePoolGetsItsSettingsBack() throws SQLException {
        assertThat(database.write(Connection::getNetworkTimeout)).isEqualTo(SqlConnections.NETWORK_TIMEOUT_MILLIS);
        assertThat(database.read(Connection::getAutoCommit)).isFalse();

        database.closeIdle();

        assertThat(handedOut).singleElement().satisfies(pooled -> {
            assertThat(pooled.ends).containsExactly("commit", "rollback", "rollback", "close");
            assertThat(pooled.timeout).isEqualTo(POOLS_TIMEOUT);
            assertThat(pooled.autoCommit).isEqualTo(true);
        });
    }

    @Test
    void theLookupsOfManyWorkersTakeFewConnections() throws InterruptedException {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        List<Thread> workers = Stream.generate(
                        () -> new Thread(new FutureTask<>(() -> database.read(connection -> answer.join()))))
                .limit(24)
                .toList();
        workers.forEach(Thread::start);
        KitFixture.await(
                "the workers",
                () -> handedOut.size() >= 4
                        && workers.stream().noneMatch(worker -> worker.getState() == Thread.State.RUNNABLE));

        answer.complete(true);
        for (Thread worker : workers) {
            worker.join();
        }

        assertThat(handedOut).hasSize(4);
    }

    @Test
    void aConnectionThatHasFailedIsNotUsedAgain() throws SQLException {
        failingMethod = "commit";
        assertThatThrownBy(() -> database.write(connection -> true)).isInstanceOf(SQLException.class);
        database.read(connection -> true);

        assertThat(handedOut).hasSize(2);
        assertThat(handedOut.get(0).ends).containsExactly("rollback", "close");
    }

    @Test
    void aConnectionThatCannotBeSetUpIsClosed() {
        failingMethod = "setNetworkTimeout";
        assertThatThrownBy(() -> database.read(connection -> true)).isInstanceOf(SQLException.class);

        assertThat(handedOut.get(0).ends).containsExactly("close");
    }

    @Test
    void nothingIsKeptAfterTheClose() throws SQLException {
        database.write(connection -> {
            database.close();
            return true;
        });

        assertThat(handedOut.get(0).ends).endsWith("close");
    }
}
