package org.tallystick.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.tallystick.projection.SqlProjection;

/**
 * The database and schema in which migrations or scripts run.
 *
 * @param schema the schema configured for the migration tool, if any
 */
record MigrationTarget(DataSource source, Optional<String> schema) {
    /** Identifies a database regardless of address, pooler and user. */
    private static final String POSTGRES_IDENTITY =
            "select current_database() || ' ' || extract(epoch from pg_postmaster_start_time())";

    /** Returns the migration user's data source, if that is a dedicated user who is to own the projection's tables. */
    Optional<DataSource> asOwnerOf(SqlProjection projection) throws SQLException {
        if (projection.schema().isEmpty()) {
            return asOwnerOf(projection.dataSource());
        }
        Login application = Login.of(projection.dataSource());
        Login own = Login.of(source);
        boolean isDedicated =
                own.database().equals(application.database()) && !own.user().equals(application.user());
        return isDedicated ? Optional.of(source) : Optional.empty();
    }

    /** Lets the application's user write the tables in a schema of their own, which the migration user has created. */
    void grantSchemaTo(SqlProjection projection) throws SQLException {
        if (projection.schema().isEmpty()) {
            return;
        }
        String grantee = " to \"" + Login.of(projection.dataSource()).user().replace("\"", "\"\"") + "\"";
        String ofSchema = " schema " + projection.schema().get() + grantee;
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            if (isPostgres(connection)) {
                statement.execute("grant usage on" + ofSchema);
                statement.execute("grant select, insert, update, delete on all tables in" + ofSchema);
            } else {
                statement.execute("grant select, insert, update, delete on" + ofSchema);
            }
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        }
    }

    private static boolean isPostgres(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
    }

    /** Returns the migration user's data source, if migrations use a dedicated user in the application's schema. */
    Optional<DataSource> asOwnerOf(DataSource database) throws SQLException {
        if (source.equals(database)) {
            return Optional.empty();
        }
        SchemaIdentity application = SchemaIdentity.of(database);
        SchemaIdentity own = SchemaIdentity.of(source);
        if (own.equals(application)) {
            return Optional.of(source);
        }
        boolean toolSelectsIt = new SchemaIdentity(own.database(), schema).equals(application);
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

    private record Login(String database, String user) {
        static Login of(DataSource source) throws SQLException {
            try (Connection connection = source.getConnection()) {
                return new Login(
                        SchemaIdentity.databaseOf(connection),
                        connection.getMetaData().getUserName());
            }
        }
    }

    private record SchemaIdentity(String database, Optional<String> schema) {
        static SchemaIdentity of(DataSource source) throws SQLException {
            try (Connection connection = source.getConnection()) {
                return new SchemaIdentity(databaseOf(connection), Optional.ofNullable(connection.getSchema()));
            }
        }

        private static String databaseOf(Connection connection) throws SQLException {
            if (!isPostgres(connection)) {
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
