package org.tallystick.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/**
 * Where migrations or scripts run.
 *
 * @param schema the one that their tool selects, if it is told one
 */
record MigrationPlace(DataSource source, Optional<String> schema) {
    /** The same for each address, pooler and user of one database. */
    private static final String POSTGRES_IDENTITY =
            "select current_database() || ' ' || extract(epoch from pg_postmaster_start_time())";

    /** What connects as the migrations' user, if they have one of their own and work in the schema of the application's database. */
    Optional<DataSource> asOwnerOf(DataSource database) throws SQLException {
        if (source.equals(database)) {
            return Optional.empty();
        }
        Place application = Place.of(database);
        Place own = Place.of(source);
        if (own.equals(application)) {
            return Optional.of(source);
        }
        boolean toolSelectsIt = new Place(own.database(), schema).equals(application);
        return toolSelectsIt ? schema.map(this::selecting) : Optional.empty();
    }

    private DataSource selecting(String name) {
        ProxyFactory proxy = new ProxyFactory(DataSource.class, (MethodInterceptor) call -> {
            Object result = call.proceed();
            if (result instanceof Connection connection) {
                connection.setSchema(name);
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
            }
            return result;
        });
        proxy.setTarget(source);
        return (DataSource) proxy.getProxy(getClass().getClassLoader());
    }

    private record Place(String database, Optional<String> schema) {
        static Place of(DataSource source) throws SQLException {
            try (Connection connection = source.getConnection()) {
                return new Place(databaseOf(connection), Optional.ofNullable(connection.getSchema()));
            }
        }

        private static String databaseOf(Connection connection) throws SQLException {
            if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                return connection.getMetaData().getURL().split("[?;]", 2)[0]; // without its options
            }
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(POSTGRES_IDENTITY)) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
