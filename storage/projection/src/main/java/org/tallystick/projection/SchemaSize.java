package org.tallystick.projection;

import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;

/** Cached size of a tenant's PostgreSQL schema. Any thread can request a refresh, which the writer performs. */
final class SchemaSize {
    /** Minimum interval between measurements. */
    static final Duration CACHE_TTL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(SchemaSize.class);

    /** Includes indexes and large values. Uses pg_depend because, unlike the table catalog, it is indexed by schema. */
    private static final String QUERY = "select coalesce(sum(pg_total_relation_size(objid)), 0) from pg_depend"
            + " where refclassid = 'pg_namespace'::regclass and classid = 'pg_class'::regclass"
            + " and refobjid = (select oid from pg_namespace where nspname = current_schema())";

    /** Queries the size. */
    @FunctionalInterface
    interface Measurement {
        long take() throws SQLException;
    }

    private final LongSupplier nanoTime;
    private volatile long bytes;
    private volatile long validUntil;
    private volatile boolean isRequested;

    SchemaSize(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.validUntil = nanoTime.getAsLong();
    }

    /** Measures a session's schema in a separate transaction; returns 0 on H2. */
    static long measure(SqlSession sql) throws SQLException {
        if (!sql.isPostgres()) {
            return 0;
        }
        sql.beginBrief();
        try {
            return sql.queryFirst(QUERY, row -> row.getLong(1)).orElseThrow();
        } finally {
            sql.rollback();
        }
    }

    /** The last measurement; 0 before the first. */
    long bytes() {
        return bytes;
    }

    /** Requests a measurement if the last one is stale, and returns whether it did. */
    boolean requestIfOld() {
        boolean isOld = nanoTime.getAsLong() - validUntil >= 0;
        if (isOld) {
            isRequested = true;
        }
        return isOld;
    }

    /** If the measurement fails, for example on a locked table, the previous value is used for another interval. */
    void refreshIfRequested(Measurement measurement) {
        if (!isRequested) {
            return;
        }
        try {
            bytes = measurement.take();
        } catch (SQLException e) {
            LOG.debug("the schema cannot be measured", SafeText.thrown(e));
        }
        validUntil = nanoTime.getAsLong() + CACHE_TTL.toNanos();
        isRequested = false;
    }
}
