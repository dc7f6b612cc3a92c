package org.tallystick.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.tallystick.api.Subscription;
import org.tallystick.client.RemoteLedger;

/** What a connector publishes, and the format of its offsets. */
interface Feed {
    /**
     * Delivers the records after an offset, in order. Each has the offset from which to resume after it.
     *
     * @param offset empty for a new connector
     * @param listener may block
     */
    Subscription subscribe(RemoteLedger ledger, Optional<Map<String, ?>> offset, Consumer<SourceRecord> listener);

    /**
     * Returns a record with the position of one of this feed's subscriptions, if that is far enough beyond an offset. The caller
     * may publish it only after the records that the listener had received before this call.
     */
    Optional<SourceRecord> heartbeat(Subscription subscription, Optional<Map<String, ?>> offset);

    /** Throws {@link ConnectException} unless an offset has this feed's format. */
    void validate(Map<String, ?> offset);

    /** Returns whether the records are still available after their blocks are pruned. */
    boolean survivesPruning();
}
