package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics.Series;

/** Merges the metrics of a node's services. Monitoring systems reject duplicate series, which two gateways would produce. */
final class ServiceSeries {
    private record SeriesName(String family, String suffix, Map<String, String> labels) {}

    private ServiceSeries() {}

    /** If a service duplicates an earlier service's series, all its series get an {@code ordinal} label, starting at 2. */
    static List<Series> of(Iterable<LedgerService> services) {
        List<Series> all = new ArrayList<>();
        Map<SeriesName, Integer> counts = new HashMap<>();
        for (LedgerService service : services) {
            List<Series> own = service.metrics();
            int ordinal = 1;
            for (Series series : own) {
                SeriesName name = new SeriesName(series.family(), series.suffix(), series.labels());
                ordinal = Math.max(ordinal, counts.merge(name, 1, Integer::sum));
            }
            for (Series series : own) {
                all.add(ordinal == 1 ? series : withOrdinal(series, ordinal));
            }
        }
        return all;
    }

    private static Series withOrdinal(Series series, int ordinal) {
        Map<String, String> labels = new TreeMap<>(series.labels());
        labels.put("ordinal", Integer.toString(ordinal));
        return Series.sample(series.family(), series.type(), series.help(), series.suffix(), labels, series.value());
    }
}
