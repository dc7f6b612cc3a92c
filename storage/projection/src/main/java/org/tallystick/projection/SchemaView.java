package org.tallystick.projection;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.tallystick.model.Hash;

/**
 * A data source view that resolves unqualified names in one schema.
 *
 * <p>In PostgreSQL each transaction sets the search path for itself, so a pooler may move a connection between transactions.
 * Otherwise the session's setting is changed, and is restored before the connection goes back to its pool.
 */
final class SchemaView extends DataSourceView {
    /** Access denied in PostgreSQL and H2, and an existing schema that PostgreSQL hides from this user. */
    private static final Set<String> CANNOT_CREATE = Set.of("42501", "90040", "42P06");

    private final String name;
    private final boolean isOfTenant;
    private final Map<Thread, Statement> running = new ConcurrentHashMap<>();

    /** The name must be a valid unquoted SQL identifier. */
    private SchemaView(DataSource database, String name, boolean isOfTenant) {
        super(database);
        this.name = name;
        this.isOfTenant = isOfTenant;
    }

    /** The schema of a projection that has the database to itself. It replaces a schema that was selected before. */
    static SchemaView of(DataSource database, String name) {
        return new SchemaView(database instanceof SchemaView view ? view.database : database, name, false);
    }

    /** The schema of one of several tenants, which share connections. */
    static SchemaView ofTenant(DataSource database, String name) {
        return new SchemaView(database instanceof SchemaView view ? view.database : database, name, true);
    }

    static boolean isOfTenant(DataSource source) {
        return source instanceof SchemaView view && view.isOfTenant;
    }

    String name() {
        return name;
    }

    /** Returns the same schema, accessed through another data source. */
    SchemaView in(DataSource other) {
        return new SchemaView(other, name, isOfTenant);
    }

    /** Creates the schema if it is missing. A user without the privilege to create schemas can use an existing one. */
    void create() throws SQLException {
        try (Connection connection = proxyOf(new Binding(database.getConnection(), false));
                SqlSession sql = new SqlSession(connection, name, SqlSession.WRITER_TIMEOUT_MS)) {
            sql.begin();
            sql.lockCatalog();
            if (!sql.findsName(name, "select SCHEMA_NAME from INFORMATION_SCHEMA.SCHEMATA")) {
                createIn(sql);
            }
            sql.commit();
        }
    }

    private void createIn(SqlSession sql) throws SQLException {
        try {
            sql.execute("create schema " + name);
        } catch (SQLException e) {
            if (isOfTenant || !CANNOT_CREATE.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            throw new SQLException(
                    "the user may not create or use the schema " + name + "; have an administrator run: create schema "
                            + name + " authorization USER",
                    SqlSession.MISMATCH,
                    e);
        }
    }

    /** Drops the schema and its contents if it exists, unless its position belongs to another ledger. */
    void drop(String prefix, Hash chainId) throws SQLException {
        try (Connection connection = database.getConnection();
                SqlSession sql = new SqlSession(connection, name, SqlSession.WRITER_TIMEOUT_MS)) {
            sql.begin();
            sql.limitLockWaits();
            String position = name + "." + prefix + SqlPosition.TABLE;
            boolean isOfAnotherLedger = sql.hasTable(position)
                    && sql.finds("select 1 from " + position + " where chain_id <> ?", chainId.toHex());
            if (!isOfAnotherLedger) {
                sql.execute("drop schema if exists " + name + " cascade");
            }
            sql.commit();
        }
    }

    /** Cancels the SQL statement that a thread is running through this view, if any. May block. */
    void cancelStatementOf(Thread thread) throws SQLException {
        Statement statement = running.get(thread);
        if (statement != null) {
            statement.cancel();
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        return proxyOf(new Binding(database.getConnection(), true));
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return proxyOf(new Binding(database.getConnection(user, password), true));
    }

    private static Connection proxyOf(Binding binding) {
        Class<?>[] types = {Connection.class};
        return (Connection) Proxy.newProxyInstance(SchemaView.class.getClassLoader(), types, binding);
    }

    /** Connection proxy that selects the schema before a statement is created or executed. Not thread-safe. */
    private final class Binding implements InvocationHandler {
        private final Connection connection;
        private final boolean selects; // false while the schema may be missing
        private boolean inThisTransaction;
        private String undo; // restores the session's setting; null while that is unchanged

        Binding(Connection connection, boolean selects) {
            this.selects = selects;
            this.connection = connection;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            switch (method.getName()) {
                case "createStatement", "prepareStatement", "prepareCall" -> {
                    select();
                    return bound(method.getReturnType(), call(connection, method, arguments), proxy);
                }
                case "getSchema" -> select();
                case "commit", "rollback", "setAutoCommit" -> inThisTransaction = false;
                case "equals" -> {
                    return proxy == arguments[0];
                }
                case "close" -> {
                    close();
                    return null;
                }
                default -> {}
            }
            return call(connection, method, arguments);
        }

        /** A statement can outlive the transaction that created it, and hence the search path setting. */
        private Object bound(Class<?> type, Object statement, Object owner) {
            InvocationHandler handler = (proxy, method, arguments) -> {
                if (method.getName().startsWith("execute")) {
                    select();
                    return run((Statement) statement, method, arguments);
                }
                return switch (method.getName()) {
                    case "getConnection" -> owner;
                    case "equals" -> proxy == arguments[0];
                    default -> call(statement, method, arguments);
                };
            };
            return Proxy.newProxyInstance(SchemaView.class.getClassLoader(), new Class<?>[] {type}, handler);
        }

        private Object run(Statement statement, Method method, Object[] arguments) throws Throwable {
            running.put(Thread.currentThread(), statement);
            try {
                return call(statement, method, arguments);
            } finally {
                running.remove(Thread.currentThread());
            }
        }

        private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }

        private void select() throws SQLException {
            if (!selects || inThisTransaction || undo != null) {
                return;
            }
            if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                String before = connection.getSchema();
                execute("set schema " + name);
                undo = "set schema \"" + before.replace("\"", "\"\"") + "\"";
            } else if (connection.getAutoCommit()) {
                String before = searchPath(); // a pool may have set its own
                execute("set search_path = " + name);
                undo = "select set_config('search_path', '" + before.replace("'", "''") + "', false)";
            } else {
                execute("set local search_path = " + name);
                inThisTransaction = true;
            }
        }

        private String searchPath() throws SQLException {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("show search_path")) {
                row.next();
                return row.getString(1);
            }
        }

        private void close() throws SQLException {
            try (connection) {
                if (!connection.isClosed() && !connection.getAutoCommit()) {
                    connection.rollback();
                }
                if (undo != null && !connection.isClosed()) {
                    execute(undo);
                    if (!connection.getAutoCommit()) {
                        connection.commit();
                    }
                }
            }
        }

        private void execute(String sql) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }
}
