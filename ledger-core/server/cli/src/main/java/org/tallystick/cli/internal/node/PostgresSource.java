package org.tallystick.cli.internal.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.postgresql.ds.PGSimpleDataSource;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The configured PostgreSQL data source. Each connection rereads the password file, so password rotation needs no restart. */
final class PostgresSource extends PGSimpleDataSource {
    private static final long serialVersionUID = 1L;

    private final transient NodeSettings settings;

    private PostgresSource(NodeSettings settings) {
        this.settings = settings;
    }

    /** Validates the settings without connecting. */
    static PostgresSource of(NodeSettings settings) {
        PostgresSource source = new PostgresSource(settings);
        Logger driver = Logger.getLogger("org.postgresql");
        Level usual = driver.getLevel();
        driver.setLevel(Level.OFF); // the driver would log an invalid URL, including any password
        try {
            source.setURL(settings.text(Setting.DATABASE_URL));
        } catch (IllegalArgumentException e) {
            throw settings.wrong(Setting.DATABASE_URL, "expected jdbc:postgresql://HOST/DATABASE?user=USER");
        } finally {
            driver.setLevel(usual);
        }
        source.currentPassword(); // fail fast on an unreadable password file
        return source;
    }

    private String currentPassword() {
        return settings.text(Setting.DATABASE_PASSWORD_FILE).isEmpty()
                ? getPassword()
                : new String(settings.secret(Setting.DATABASE_PASSWORD_FILE));
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getConnection(getUser(), currentPassword());
    }
}
