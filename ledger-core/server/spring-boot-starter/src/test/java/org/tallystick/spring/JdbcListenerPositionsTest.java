package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.model.Hash;
import org.tallystick.spring.ListenerPositions.Cursor;

/** Positions in an application with a transaction manager of JTA. */
class JdbcListenerPositionsTest {
    private static final String NAME = "diary";
    private static final Cursor FIRST = Cursor.startOf(1);
    private static final Cursor NEXT = Cursor.startOf(2);

    private final StaticListableBeanFactory beans = new StaticListableBeanFactory();
    private DataSource database;
    private EnlistingPool pool;
    private JtaTransactionManager manager;

    /** A pool that gives all callers within a global transaction the same connection. One thread has transactions. */
    private static final class EnlistingPool extends DelegatingDataSource {
        private final Thread owner = Thread.currentThread();
        private Connection enlisted;
        private boolean reportsAutoCommit;

        EnlistingPool(DataSource target) {
            super(target);
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (!owner.equals(Thread.currentThread()) || enlisted == null) {
                return super.getConnection();
            }
            ProxyFactory handle = new ProxyFactory(Connection.class, (MethodInterceptor)
                    call -> switch (call.getMethod().getName()) {
                        case "close" -> null;
                        case "getAutoCommit" -> reportsAutoCommit;
                        case "commit", "rollback", "setAutoCommit" ->
                            throw new SQLException("not in a global transaction");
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
        beans.addBean("manager", manager);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAListenerWritesInAGlobalTransactionIsWrittenOnce(boolean hasLocalManagerToo) {
        if (hasLocalManagerToo) {
            beans.addBean("local", new DataSourceTransactionManager(pool));
        }
        assertWrittenOnce(
                pool,
                () -> new TransactionTemplate(manager)
                        .executeWithoutResult(
                                status -> new JdbcTemplate(new DelegatingDataSource(pool)) // as JPA connects
                                        .update("insert into notes values (1)")));
    }

    /** So does PostgreSQL's driver behind that of Narayana. */
    @Test
    @Tag("slow")
    void aConnectionCanJoinAGlobalTransactionAndStillReportAutoCommit() {
        pool.reportsAutoCommit = true;

        assertThat(TransactionManagers.of(pool, beans).get()).isSameAs(manager);
    }

    @Test
    void aDatabaseThatJoinsNoGlobalTransactionKeepsItsOwn() {
        assertWrittenOnce(database, () -> new JdbcTemplate(database).update("insert into notes values (1)"));
    }

    @Test
    void ofLocalManagersOnlyThatOfTheDatabaseIsUsedAndOneForJpaComesFirst() {
        DataSourceTransactionManager own = new DataSourceTransactionManager(database);
        beans.addBean("other", new DataSourceTransactionManager(new DelegatingDataSource(database)));
        beans.addBean("own", own);
        assertThat(TransactionManagers.of(database, beans).get()).isSameAs(own);

        JpaTransactionManager jpa = new JpaTransactionManager();
        jpa.setDataSource(database);
        beans.addBean("jpa", jpa);
        assertThat(TransactionManagers.of(database, beans).get()).isSameAs(jpa);
    }

    @Test
    void managersAreFoundBehindProxiesOfInterfaces() {
        Object global = new ProxyFactory(manager).getProxy();
        Object local = new ProxyFactory(new DataSourceTransactionManager(database)).getProxy();
        beans.addBean("manager", global);
        beans.addBean("local", local);

        assertThat(TransactionManagers.of(pool, beans).get()).isSameAs(global);
        assertThat(TransactionManagers.of(database, beans).get()).isSameAs(local);
    }

    @Test
    void ofSeveralGlobalManagersTheOneThatThePoolJoinsIsUsed() {
        beans.addBean("manager", new JtaTransactionManager(new EnlistingPool(database).transactions()));
        beans.addBean("second", manager);

        assertThat(TransactionManagers.of(pool, beans).get()).isSameAs(manager);
    }

    /** A guess would be kept, and a wrong manager rolls no position back. */
    @Test
    void noManagerIsChosenWhileTheDatabaseIsAway() {
        DelegatingDataSource source = new DelegatingDataSource(new DriverManagerDataSource("jdbc:away"));
        Supplier<PlatformTransactionManager> choice = TransactionManagers.of(source, beans);
        assertThatExceptionOfType(CannotGetJdbcConnectionException.class).isThrownBy(choice::get);

        source.setTargetDataSource(pool);

        assertThat(choice.get()).isSameAs(manager);
    }

    @Test
    @Tag("slow")
    void listsInAPoolOfJtaEndTheStartWithTheRemedy() {
        Hosts.inMemory()
                .withBean(DataSource.class, () -> pool)
                .withBean(JtaTransactionManager.class, () -> manager)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("with a plain pool"));
    }

    @Test
    @Tag("slow")
    void theSameHoldsForTheListsOfTenants(@TempDir Path directory) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TenantsAutoConfiguration.class))
                .withPropertyValues(
                        "tallystick.tenants=true",
                        "tallystick.development=true",
                        "tallystick.listen=127.0.0.1:0",
                        "tallystick.directory=" + directory)
                .withBean(DataSource.class, () -> pool)
                .withBean(JtaTransactionManager.class, () -> manager)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("make a plain pool the primary"));
    }

    @Test
    void aPlainPoolServesListsAlsoWhileItIsAway() {
        TransactionManagers.requirePlainPool(database, beans, "");
        TransactionManagers.requirePlainPool(new DriverManagerDataSource("jdbc:away"), beans, "");
    }

    private void assertWrittenOnce(DataSource source, Runnable writing) {
        beans.addBean("source", source);
        ListenerPositions positions = JdbcListenerPositions.of(beans, Hash.ZERO).orElseThrow();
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
