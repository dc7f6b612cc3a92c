package org.tallystick.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.tallystick.api.BuildInfo;

/** Publishes one log, one key-value store or the events of one contract to a topic. It has one task, which keeps their order. */
public final class LedgerSourceConnector extends SourceConnector {
    private Map<String, String> settings = Map.of();

    @Override
    public String version() {
        return BuildInfo.current().version();
    }

    @Override
    public ConfigDef config() {
        return ConnectorSettings.definition();
    }

    @Override
    public Config validate(Map<String, String> proposed) {
        return ConnectorSettings.validate(proposed);
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> proposed) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    /** Accepts any reset, and an offset that this connector can resume from. */
    @Override
    public boolean alterOffsets(Map<String, String> proposed, Map<Map<String, ?>, Map<String, ?>> offsets) {
        ConnectorSettings parsed = new ConnectorSettings(proposed);
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                if (!parsed.partition().equals(partition)) {
                    throw new ConnectException(
                            "the partition of this connector is " + parsed.partition() + ", not " + partition);
                }
                parsed.feed().validate(offset);
            }
        });
        return true;
    }

    @Override
    public void start(Map<String, String> given) {
        settings = new HashMap<>(given);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return LedgerSourceTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of(settings);
    }

    @Override
    public void stop() {
        // Only the task has resources.
    }
}
