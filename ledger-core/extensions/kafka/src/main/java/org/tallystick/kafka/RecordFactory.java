package org.tallystick.kafka;

import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;

/** Creates a connector's records. Their values have no schema: they are maps, which the worker's converter writes as JSON. */
record RecordFactory(Map<String, String> partition, String topic, String heartbeatTopic) {
    SourceRecord create(Map<String, ?> offset, String key, Object value) {
        return new SourceRecord(partition, offset, topic, Schema.STRING_SCHEMA, key, null, value);
    }

    /** Kafka Connect stores an offset only with a record, so this one exists only to carry it. */
    SourceRecord heartbeat(Map<String, ?> offset) {
        return new SourceRecord(partition, offset, heartbeatTopic, Schema.STRING_SCHEMA, topic, null, offset);
    }
}
