package org.tallystick.kafka;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.Subscription;
import org.tallystick.client.DecodedEvent;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The events of a contract, decoded with the ledger's schemas. An offset is a {@link ChainCursor}.
 *
 * @param names of the events; empty for all
 * @param keyOf returns the record key for an event's fields, or empty to leave the event out
 */
record ContractFeed(
        RecordFactory records,
        ContractId contract,
        Set<String> names,
        long startHeight,
        Function<Map<?, ?>, Optional<String>> keyOf)
        implements Feed {
    /** An eighth of the blocks that every node retains. */
    static final int BLOCKS_PER_HEARTBEAT = 32;

    /** All records have one key, and so keep their order in a topic with several partitions. */
    static ContractFeed ofContract(RecordFactory records, ContractId contract, List<String> names, long startHeight) {
        return new ContractFeed(
                records, contract, Set.copyOf(names), startHeight, fields -> Optional.of(contract.name()));
    }

    static ContractFeed ofStore(RecordFactory records, String store, long startHeight) {
        return new ContractFeed(
                records,
                KeyValueContract.ID,
                Set.of(KeyValueContract.KeyChanged.class.getSimpleName()),
                startHeight,
                fields ->
                        store.equals(fields.get("store")) ? Optional.of((String) fields.get("key")) : Optional.empty());
    }

    @Override
    public Subscription subscribe(
            RemoteLedger ledger, Optional<Map<String, ?>> offset, Consumer<SourceRecord> listener) {
        requireKnownNames(ledger);
        return ledger.subscribe(contract, cursorOf(offset), event -> {
            RecordValue value = event.event().value();
            if (names.isEmpty() || names.contains(value.type().name())) {
                Map<?, ?> fields = (Map<?, ?>) ValueJson.write(value.type(), value);
                keyOf.apply(fields)
                        .map(key -> records.create(offsetOf(event.at().next()), key, toJson(event, fields)))
                        .ifPresent(listener);
            }
        });
    }

    /** A misspelt name would otherwise publish nothing. The client reports an unknown contract. */
    private void requireKnownNames(RemoteLedger ledger) {
        SchemaDecoder decoder = ledger.codecs().schemas().get(contract.name());
        if (decoder != null) {
            List<String> known =
                    decoder.schema().events().stream().map(RecordType::name).toList();
            if (!known.containsAll(names)) {
                throw new ConnectException(ConnectorSettings.EVENTS + " is " + names + ", but the events of " + contract
                        + " are " + known);
            }
        }
    }

    /** The form of the gateway's event stream, with the event's index in its block, and without time and sender. */
    private Map<String, Object> toJson(FinalEvent<DecodedEvent> event, Map<?, ?> fields) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("contract", contract.name());
        json.put("name", event.event().value().type().name());
        json.put("height", ValueJson.scalar(event.at().height()));
        json.put("index", event.at().index());
        json.put("transaction", ValueJson.scalar(event.receipt().transactionId()));
        json.put("value", fields);
        return json;
    }

    @Override
    public Optional<SourceRecord> heartbeat(Subscription subscription, Optional<Map<String, ?>> offset) {
        ChainCursor position = ((EventSubscription) subscription).position();
        return position.height() - cursorOf(offset).height() >= BLOCKS_PER_HEARTBEAT
                ? Optional.of(records.heartbeat(offsetOf(position)))
                : Optional.empty();
    }

    private static Map<String, ?> offsetOf(ChainCursor cursor) {
        return Map.of(
                "height",
                cursor.height(),
                "index",
                cursor.index(),
                "block",
                cursor.hash().orElseThrow().toString());
    }

    private ChainCursor cursorOf(Optional<Map<String, ?>> offset) {
        return offset.map(ContractFeed::parse).orElse(ChainCursor.startAt(startHeight));
    }

    private static ChainCursor parse(Map<String, ?> offset) {
        String problem = "an offset has a height and an index (numbers from 0), and the hash of that block as block;"
                + " this has not: " + offset;
        try {
            if (offset.get("height") instanceof Number height
                    && offset.get("index") instanceof Number index
                    && offset.get("block") instanceof String block) {
                return new ChainCursor(
                        height.longValue(), Math.toIntExact(index.longValue()), Optional.of(Hash.fromHex(block)));
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new ConnectException(problem, e);
        }
        throw new ConnectException(problem);
    }

    @Override
    public void validate(Map<String, ?> offset) {
        parse(offset);
    }

    @Override
    public boolean survivesPruning() {
        return false;
    }
}
