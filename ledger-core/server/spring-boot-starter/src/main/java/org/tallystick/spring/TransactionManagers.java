package org.tallystick.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.node.SettingException;

/**
 * Finds the application's transaction manager for a database. A manager for another resource would not roll back a listener
 * position.
 */
final class TransactionManagers {
    private static final String JTA = "org.springframework.transaction.jta.JtaTransactionManager";

    private TransactionManagers() {}

    /**
     * The host's JTA manager if the data source joins that, or else its manager of the data source, or else a new one. JTA comes
     * first: a global transaction inside a local one commits by itself, while a local one inside a global one fails.
     * The supplier may connect, so it fails while the database is unavailable.
     */
    static Supplier<PlatformTransactionManager> of(DataSource database, BeanFactory beans) {
        List<PlatformTransactionManager> all = allOf(beans);
        return () -> global(database, all)
                .or(() -> local(database, all))
                .orElseGet(() -> new DataSourceTransactionManager(database));
    }

    /** Rejects a projection data source that enlists in JTA. An unavailable one is accepted, so that the application can start. */
    static void requirePlainPool(DataSource projectionSource, BeanFactory beans, String remedy) {
        boolean isGlobal;
        try {
            isGlobal = global(projectionSource, allOf(beans)).isPresent();
        } catch (RuntimeException e) {
            return; // the health check reports an unusable database
        }
        if (isGlobal) {
            throw new SettingException(remedy
                    + ", or set tallystick.projection=false: the projection manages its own transactions, which a"
                    + " JTA DataSource does not allow");
        }
    }

    private static List<PlatformTransactionManager> allOf(BeanFactory beans) {
        return beans.getBeanProvider(PlatformTransactionManager.class).stream().toList();
    }

    /** Prefers a JPA manager, which also covers JDBC; false sorts first. */
    private static Optional<PlatformTransactionManager> local(
            DataSource database, List<PlatformTransactionManager> all) {
        return all.stream()
                .filter(manager -> HostBeans.dataSourceOf(targetOf(manager)).equals(Optional.of(database)))
                .min(Comparator.comparing(manager -> targetOf(manager) instanceof DataSourceTransactionManager));
    }

    private static Optional<PlatformTransactionManager> global(
            DataSource database, List<PlatformTransactionManager> all) {
        return all.stream()
                .filter(manager -> isGlobal(manager) && joins(database, manager))
                .findFirst();
    }

    /** Whether a manager is for JTA transactions. */
    static boolean isGlobal(PlatformTransactionManager manager) {
        return HostBeans.isA(targetOf(manager), JTA);
    }

    /** A JDK proxy, such as one created for an aspect, hides the manager's class and data source. */
    private static Object targetOf(Object manager) {
        Object target = AopProxyUtils.getSingletonTarget(manager);
        return target == null ? manager : targetOf(target);
    }

    private static boolean joins(DataSource database, PlatformTransactionManager manager) {
        ConnectionCallback<Boolean> question = TransactionManagers::isEnlisted;
        return Boolean.TRUE.equals(
                new TransactionTemplate(manager).execute(status -> new JdbcTemplate(database).execute(question)));
    }

    /** JDBC forbids committing or enabling auto-commit on a connection enlisted in a global transaction. */
    private static boolean isEnlisted(Connection connection) throws SQLException {
        connection.createStatement().close(); // some pools enlist a connection only on first use
        // The PostgreSQL driver reports auto-commit even in a global transaction.
        boolean isAutoCommit = connection.getAutoCommit();
        try {
            if (isAutoCommit) {
                connection.setAutoCommit(true);
            } else {
                connection.commit();
            }
            return false;
        } catch (SQLException e) {
            return true;
        }
    }
}
