package org.tallystick.projection.internal;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.model.LedgerException;

/**
 * Refuses to keep data in a file of an unsupported H2. When two saves of H2 2.5 overlap, the second records the first without its
 * position, so a crash can leave a file that lacks tables or cannot be opened. A database in memory is not affected.
 *
 * <p>Each method throws {@link LedgerException} with the version and the remedy. H2 need not be on the class path.
 */
public final class H2Versions {
    private static final HostLibrary H2 = new HostLibrary(
            "H2", "com.h2database:h2:2.6.260", "2.1.214", List.of(new HostLibrary.Gap("2.5", "2.6.260")), Map.of());

    private static final Pattern ON_DISK = Pattern.compile("jdbc:h2:(?!(?:.*/)?mem:).*");

    private H2Versions() {}

    /** Checks the H2 on the class path. */
    public static void requireSupported() {
        onClassPath().ifPresent(H2::require);
    }

    /**
     * Checks the H2 on the class path if a data source uses it for a file. Connects only if that version is unsupported, and the
     * source does not tell its URL.
     */
    public static DataSource requireSupported(DataSource source) {
        try {
            requireSupported();
        } catch (LedgerException refusal) {
            if (urlOf(source).filter(H2Versions::isOnDisk).isPresent()) {
                throw refusal;
            }
        }
        return source;
    }

    /** Checks the database of an open connection, which may be a server with another version than its driver. */
    public static void requireSupported(DatabaseMetaData database) throws SQLException {
        if (isOnDisk(String.valueOf(database.getURL()))) {
            H2.require(database.getDatabaseProductVersion());
        }
    }

    private static boolean isOnDisk(String url) {
        return ON_DISK.matcher(url).matches();
    }

    /** Reflective, since the compiler could inline the constant. */
    private static Optional<String> onClassPath() {
        try {
            return Optional.of((String)
                    Class.forName("org.h2.engine.Constants").getField("VERSION").get(null));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> urlOf(DataSource source) {
        return Stream.of("getJdbcUrl", "getUrl", "getURL")
                .flatMap(getter -> property(source, getter).stream())
                .findFirst()
                .or(() -> urlOfConnection(source));
    }

    private static Optional<String> property(DataSource source, String getter) {
        try {
            return Optional.ofNullable(source.getClass().getMethod(getter).invoke(source))
                    .map(Object::toString);
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> urlOfConnection(DataSource source) {
        try (Connection connection = source.getConnection()) {
            return Optional.ofNullable(connection.getMetaData().getURL());
        } catch (SQLException | RuntimeException e) {
            return Optional.empty(); // an unavailable database does not prevent a start
        }
    }
}
