package org.tallystick.projection;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Town;

@Tag("slow")
class WriterErrorTest {
    @Test
    void theWriterConnectsAgainAfterAnError(@TempDir Path directory) {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:projection-worker");
        AtomicInteger attempts = new AtomicInteger();
        InvocationHandler failsOnce = (proxy, method, arguments) -> {
            if (Thread.currentThread().getName().endsWith("projection") && attempts.incrementAndGet() == 1) {
                throw new StackOverflowError();
            }
            return method.invoke(database, arguments);
        };
        SqlProjection projection = SqlProjection.into((DataSource)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DataSource.class}, failsOnce));

        try (Ledger ledger = Town.node(directory).service(projection).open()) {
            ledger.ready().join();

            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            attempts.get() > 1 && projection.lag().problem().isEmpty());
        }
    }
}
