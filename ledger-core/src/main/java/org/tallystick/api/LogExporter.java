package org.tallystick.api;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Query;
import org.tallystick.contract.store.LogContract;
import org.tallystick.internal.common.codec.NewFile;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LogExportWriter;
import org.tallystick.proof.Proof;

/** Exports a log to a file, with the proofs that a client fetches. */
record LogExporter(LedgerClient ledger, AppendOnlyLog log, Path file, BiConsumer<Long, Long> progress) {
    long byIndex(long from, long to) {
        long size = size();
        if (from > size) {
            throw new LedgerException("the " + log + " has " + size + " entries, so no export starts at " + from);
        }
        return write(from, Math.min(to, size), from, Math.min(to, size));
    }

    /** The times of the two adjacent entries show that the period has no others. */
    long byTime(Instant since, Instant until) {
        if (until.isBefore(since)) {
            throw new IllegalArgumentException("the period ends at " + until + ", before it begins at " + since);
        }
        long from = await(log.indexAt(since));
        long to = await(log.indexAt(until));
        return write(from, to, Math.max(0, from - 1), Math.min(to + 1, size()));
    }

    private long size() {
        long size = await(log.size());
        if (size == 0) {
            throw new LedgerException("the " + log + " has no entries; check its name");
        }
        return size;
    }

    private long write(long from, long to, long start, long end) {
        LogExportWriter writer = new LogExportWriter(log.name(), from, to, this::prove);
        NewFile.write(file, out -> {
            try {
                writer.write(start, end, out, written -> progress.accept(written, to - from));
            } catch (ExecutionException | InterruptedException e) {
                throw unchecked(e);
            } catch (MalformedException e) {
                throw new LedgerException("the " + log + " cannot be exported: " + e.getMessage(), e);
            }
        });
        return to - from;
    }

    private CompletableFuture<Proof> prove(Query<?> query, List<Bytes> furtherKeys, long epoch, long... links) {
        ProofRequest request = ProofRequest.answer(
                LogContract.ID, ledger.codecs().codec(query.getClass()).encode(query));
        List<ProofRequest.Subject.ValueOf> values = furtherKeys.stream()
                .map(key -> new ProofRequest.Subject.ValueOf(LogContract.ID.name(), key))
                .toList();
        return ledger.prove(request.since(epoch).linking(links).including(values))
                .thenApply(ProofResult::resultOrThrow);
    }

    private static long await(CompletableFuture<Long> read) {
        try {
            return read.get();
        } catch (ExecutionException | InterruptedException e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(Exception failure) {
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            return new LedgerException("the export was interrupted", failure);
        }
        return failure.getCause() instanceof RuntimeException cause
                ? cause
                : new LedgerException("the export has failed: " + failure.getCause(), failure.getCause());
    }
}
