package org.tallystick.benchmarks.soak.mixed;

import java.util.Locale;
import org.tallystick.benchmarks.soak.mixed.Criterion.Ceiling;
import org.tallystick.benchmarks.soak.mixed.Criterion.GrowthRate;
import org.tallystick.benchmarks.soak.mixed.Criterion.Plateau;
import org.tallystick.benchmarks.soak.mixed.Criterion.Reading;

/** What is sampled of each node, and the criterion that it must meet. The limits are those of the storage reference. */
enum Resource {
    RESIDENT_MEMORY("Resident memory", "MiB", new Plateau(0)),
    /** Uses the median, since requests and compactions in progress add to many readings. */
    LIVE_HEAP("Live heap", "MiB", new Plateau(0.5, 2, Plateau.TOLERANCE)),
    THREADS("Threads", "count", Plateau.COUNT),
    OPEN_FILES("Open files and sockets, except table files", "count", Plateau.COUNT),
    OPEN_TABLE_FILES("Open table files of the store", "count", new Ceiling(256)),
    /** The slack is one segment. */
    JOURNAL("Vote journal", "MiB", new Plateau(4)),
    /** The slack is the garbage at which compaction starts. */
    PRUNED_TABLES("Store: state and retained blocks", "MiB", new Plateau(8)),
    /** The slack is one write buffer. */
    STORE_LOGS("Store: write-ahead logs and other files", "MiB", new Plateau(16)),
    SPACE_RESERVE("Store: space reserved for pruning", "MiB", new Ceiling(32)),
    PERMANENT_TABLES(
            "Store: headers and certificates, never pruned", "MiB", new GrowthRate(1_024, "block", Reading::height)),
    PROJECTION("SQL projection with all events, never pruned", "MiB", new GrowthRate(8_192, "write", Reading::writes));

    static final double MIB = 1 << 20;

    private final String title;
    private final String unit;

    @SuppressWarnings("ImmutableEnumChecker") // all criteria are immutable records
    private final Criterion criterion;

    Resource(String title, String unit, Criterion criterion) {
        this.title = title;
        this.unit = unit;
        this.criterion = criterion;
    }

    String title() {
        return title;
    }

    String unit() {
        return unit;
    }

    Criterion criterion() {
        return criterion;
    }

    /** The name in the JSON. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
