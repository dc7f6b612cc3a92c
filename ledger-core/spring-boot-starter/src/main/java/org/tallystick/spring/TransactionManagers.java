package org.tallystick.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Finds the manager under which the host writes to a database. A manager of another resource would not roll a position back. */
final class TransactionManagers {
    private static final String JTA = "org.springframework.transaction.jta.JtaTransactionManager";

    private TransactionManagers() {}

    /**
     * The host's manager of the data source, or else its JTA manager if the data source joins that, or else a new one. The supplier
     * may connect, so it fails while the database is away.
     */
    static Supplier<PlatformTransactionManager> of(DataSource database, BeanFactory beans) {
        List<PlatformTransactionManager> all =
                beans.getBeanProvider(PlatformTransactionManager.class).stream().toList();
        return () -> local(database, all)
                .or(() -> global(database, all))
                .orElseGet(() -> new DataSourceTransactionManager(database));
    }

    /** One for JPA is preferred, as it serves JDBC too. */
    private static Optional<PlatformTransactionManager> local(
            DataSource database, List<PlatformTransactionManager> all) {
        return all.stream()
                .filter(manager -> HostBeans.dataSourceOf(manager).equals(Optional.of(database)))
                .min(Comparator.comparing(manager -> manager instanceof DataSourceTransactionManager)); // false first
    }

    private static Optional<PlatformTransactionManager> global(
            DataSource database, List<PlatformTransactionManager> all) {
        return all.stream()
                .filter(manager -> HostBeans.isA(manager, JTA) && joins(database, manager))
                .findFirst();
    }

    private static boolean joins(DataSource database, PlatformTransactionManager manager) {
        ConnectionCallback<Boolean> question = TransactionManagers::isEnlisted;
        return Boolean.TRUE.equals(
                new TransactionTemplate(manager).execute(status -> new JdbcTemplate(database).execute(question)));
    }

    /** JDBC forbids a commit on a connection that takes part in a global transaction. */
    private static boolean isEnlisted(Connection connection) throws SQLException {
        connection.createStatement().close(); // some pools enlist a connection only now
        if (connection.getAutoCommit()) {
            return false;
        }
        try {
            connection.commit();
            return false;
        } catch (SQLException e) {
            return true;
        }
    }
}
