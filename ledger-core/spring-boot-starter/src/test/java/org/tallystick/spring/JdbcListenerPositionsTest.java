package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.model.Hash;
import org.tallystick.spring.ListenerPositions.Cursor;

/** Positions in an application whose only transaction manager is one of JTA. */
class JdbcListenerPositionsTest {
    private static final String NAME = "diary";
    private static final Cursor FIRST = Cursor.startOf(1);
    private static final Cursor NEXT = Cursor.startOf(2);

    private DataSource database;
    private EnlistingPool pool;
    private JtaTransactionManager manager;

    /** A pool that gives all callers within a global transaction the same connection. For one thread. */
    private static final class EnlistingPool extends DelegatingDataSource {
        private Connection enlisted;

        EnlistingPool(DataSource target) {
            super(target);
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (enlisted == null) {
                return super.getConnection();
            }
            ProxyFactory handle = new ProxyFactory(Connection.class, (MethodInterceptor)
                    call -> switch (call.getMethod().getName()) {
                        case "close" -> null;
                        case "commit", "rollback" -> throw new SQLException("not in a global transaction");
                        default -> call.proceed();
                    });
            handle.setTarget(enlisted);
            return (Connection) handle.getProxy();
        }

        UserTransaction transactions() {
            return ProxyFactory.getProxy(UserTransaction.class, (MethodInterceptor)
                    call -> perform(call.getMethod().getName()));
        }

        /** Does what a method of {@link UserTransaction} does, and returns the status. */
        private int perform(String method) throws SQLException {
            switch (method) {
                case "begin" -> {
                    enlisted = super.getConnection();
                    enlisted.setAutoCommit(false);
                }
                case "commit", "rollback" -> {
                    try (Connection ending = enlisted) {
                        enlisted = null;
                        ending.prepareStatement(method).execute();
                    }
                }
                default -> {}
            }
            return enlisted == null ? Status.STATUS_NO_TRANSACTION : Status.STATUS_ACTIVE;
        }
    }

    @BeforeEach
    void createDatabase(@TempDir Path directory) {
        database = Hosts.h2(directory, "own");
        pool = new EnlistingPool(database);
        manager = new JtaTransactionManager(pool.transactions());
    }

    @Test
    void whatAListenerWritesInAGlobalTransactionIsWrittenOnce() {
        assertWrittenOnce(
                pool,
                () -> new TransactionTemplate(manager)
                        .executeWithoutResult(
                                status -> new JdbcTemplate(new DelegatingDataSource(pool)) // as JPA connects
                                        .update("insert into notes values (1)")));
    }

    @Test
    void aDatabaseThatJoinsNoGlobalTransactionKeepsItsOwn() {
        assertWrittenOnce(database, () -> new JdbcTemplate(database).update("insert into notes values (1)"));
    }

    private void assertWrittenOnce(DataSource source, Runnable writing) {
        ListenerPositions positions = JdbcListenerPositions.of(
                        new StaticListableBeanFactory(Map.of("source", source, "manager", manager)), Hash.ZERO)
                .orElseThrow();
        positions.load(NAME, FIRST);

        assertThatIllegalStateException()
                .isThrownBy(() -> positions.advance(NAME, FIRST, NEXT, () -> {
                    writing.run();
                    throw new IllegalStateException("before the position is saved");
                }));
        assertThat(positions.advance(NAME, FIRST, NEXT, writing)).isTrue();

        assertThat(positions.load(NAME, FIRST)).isEqualTo(NEXT);
        assertThat(new JdbcTemplate(database).queryForList("select number from notes", Long.class))
                .containsExactly(1L);
    }
}
