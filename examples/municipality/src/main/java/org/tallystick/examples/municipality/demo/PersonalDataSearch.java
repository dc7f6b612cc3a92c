package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * Counts where any of many texts, each of at least eight bytes, stands in what the organisations keep. Not thread-safe.
 *
 * <p>It reads the data once, and looks up the last eight bytes at each position among the endings of the texts. A table
 * of bits rules out nearly all positions before that lookup.
 */
final class PersonalDataSearch {
    private static final int SLOT_BITS = 20;

    /** 2^64 divided by the golden ratio. Multiplying by it spreads similar numbers over the highest bits. */
    private static final long FIBONACCI_MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final Map<Long, List<Bytes>> byEnding = new HashMap<>();
    private final BitSet possible = new BitSet();
    private long found;

    PersonalDataSearch(Stream<String> texts) {
        texts.distinct().map(Bytes::utf8).forEach(text -> {
            long ending = ByteBuffer.wrap(text.toArray()).getLong(text.size() - Long.BYTES);
            byEnding.computeIfAbsent(ending, any -> new ArrayList<>()).add(text);
            possible.set(slot(ending));
        });
    }

    private static int slot(long window) {
        return (int) ((window * FIBONACCI_MULTIPLIER) >>> (Long.SIZE - SLOT_BITS));
    }

    /** Gives the number of findings so far. */
    long search(Bytes data) {
        long window = 0;
        for (int end = 1; end <= data.size(); end++) {
            window = (window << Byte.SIZE) | (data.get(end - 1) & 0xff);
            if (possible.get(slot(window))) {
                for (Bytes text : byEnding.getOrDefault(window, List.of())) {
                    int start = end - text.size();
                    if (start >= 0 && data.hasAt(start, text)) {
                        found++;
                    }
                }
            }
        }
        return found;
    }

    /** All calls, receipts, events and state, and the metrics of each node. Then it closes the town, and reads every file, logs included. */
    long search(MadeUpTown town) throws IOException {
        Ledger ledger = town.ledger();
        for (long height = 1; height <= ledger.head().height(); height++) {
            FinalBlock block = ledger.chain().block(height).join().orElseThrow();
            block.block()
                    .transactions()
                    .forEach(transaction -> search(TransactionCodec.encodeBody(transaction.body())));
            for (Receipt receipt : block.receipts()) {
                receipt.events().forEach(event -> search(event.data()));
                if (receipt.outcome() instanceof Outcome.Succeeded done) {
                    search(done.result());
                } else if (receipt.outcome() instanceof Outcome.Reverted reverted) {
                    search(reverted.values());
                }
            }
        }
        try (LedgerState.StateScan state = ledger.state().scan()) {
            state.forEach(entry -> {
                search(entry.key());
                entry.value().ifPresent(this::search);
            });
        }
        MadeUpTown.ORGANISATIONS.forEach(
                name -> search(Bytes.utf8(town.governor(name).get("/metrics"))));
        town.close();
        try (Stream<Path> all = Files.walk(town.directory)) {
            for (Path file : all.filter(Files::isRegularFile)
                    .filter(path -> !path.startsWith(town.directory.resolve(NodeProcess.NATIVE)))
                    .toList()) {
                search(Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return found;
    }
}
