package org.tallystick.spring;

import java.util.Locale;
import javax.sql.DataSource;
import org.tallystick.node.SettingException;

/**
 * Detects a pool whose connections can lose their schema. Without auto-commit, HikariCP selects the schema in a transaction
 * that it leaves open, and on PostgreSQL the first rollback undoes that. Projection and position tables would then be recreated
 * in another schema.
 */
final class PoolSchema {
    private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

    private PoolSchema() {}

    /** Returns the source, or throws {@link SettingException}. Does not connect. */
    static DataSource requireStableSchema(DataSource source) {
        if (HostBeans.unwrap(source, HIKARI).filter(PoolSchema::canLoseSchema).isPresent()) {
            throw new SettingException("set the pool's connection-init-sql to \"commit\", or end it with \"; commit\":"
                    + " with auto-commit=false a rollback would take a connection out of its schema");
        }
        return source;
    }

    private static boolean canLoseSchema(DataSource pool) {
        String initSql = text(pool, "getConnectionInitSql");
        boolean selects = !text(pool, "getSchema").isEmpty() || initSql.contains("search_path");
        boolean commits = flag(pool, "isAutoCommit")
                || initSql.contains("commit")
                || (!initSql.isEmpty() && flag(pool, "isIsolateInternalQueries"));
        return selects && !commits && text(pool, "getJdbcUrl").contains(":postgresql:");
    }

    private static String text(DataSource pool, String getter) {
        return HostBeans.property(pool, getter, String.class).orElse("").toLowerCase(Locale.ROOT);
    }

    private static boolean flag(DataSource pool, String getter) {
        return HostBeans.property(pool, getter, Boolean.class).orElse(false);
    }
}
