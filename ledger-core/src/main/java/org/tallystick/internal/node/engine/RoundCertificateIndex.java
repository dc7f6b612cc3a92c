package org.tallystick.internal.node.engine;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.internal.node.chain.ChainReader;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.EvidenceVerifier.Round;

/**
 * Looks up this node's certificates by round: those stored with final blocks, and those supplied by the engine. The latter are
 * cached in memory, and the oldest are evicted first. Thread-safe; lookups block on disk I/O.
 */
final class RoundCertificateIndex {
    /** Size limit for certificates of rounds that finalized no block. Such rounds are rare in the absence of faults. */
    static final int MAX_BYTES = 4 << 20;

    /** Number of epochs for which the certificate of the last final round is cached. */
    static final int MAX_EPOCHS = 16;

    private record StoredCertificate(long height, Round round, Bytes certificate) {}

    private final FinalChain chain;
    private final EvidenceVerifier evidenceVerifier;
    private final NavigableMap<Round, Bytes> unfinished = new TreeMap<>(); // guarded by this
    private final NavigableMap<Round, Bytes> lastFinal = new TreeMap<>(); // guarded by this; one per epoch
    private long bytes; // guarded by this; size of the unfinished rounds

    RoundCertificateIndex(FinalChain chain, EvidenceVerifier evidenceVerifier) {
        this.chain = chain;
        this.evidenceVerifier = evidenceVerifier;
    }

    synchronized void add(Effect.KeepCertificate effect) {
        Bytes certificate = effect.certificate();
        Optional<Round> round = evidenceVerifier.roundOf(certificate);
        if (round.isEmpty()) {
            return;
        }
        if (effect.ofLastFinal()) {
            lastFinal.tailMap(new Round(round.get().epoch(), 0)).clear();
            lastFinal.put(round.get(), certificate);
            if (lastFinal.size() > MAX_EPOCHS) {
                lastFinal.pollFirstEntry();
            }
        } else if (unfinished.putIfAbsent(round.get(), certificate) == null) {
            bytes += certificate.size();
            while (bytes > MAX_BYTES) {
                bytes -= unfinished.pollFirstEntry().getValue().size();
            }
        }
    }

    /** All certificates of a round. */
    List<Bytes> of(Round round) {
        return with(round, lastStored(round).filter(stored -> stored.round().equals(round)));
    }

    /** Returns all certificates for the last round in an epoch that finalized a block on this node. */
    List<Bytes> lastOf(long epoch) {
        Optional<StoredCertificate> last = lastStored(new Round(epoch, Long.MAX_VALUE))
                .filter(stored -> stored.round().epoch() == epoch);
        return last.map(stored -> with(stored.round(), last)).orElse(List.of());
    }

    private synchronized List<Bytes> with(Round round, Optional<StoredCertificate> stored) {
        return Stream.of(
                        stored.map(StoredCertificate::certificate),
                        Optional.ofNullable(lastFinal.get(round)),
                        Optional.ofNullable(unfinished.get(round)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Finds the last stored certificate at or before a round, using binary search by height. */
    private Optional<StoredCertificate> lastStored(Round limit) {
        Optional<StoredCertificate> last = Optional.empty();
        long low = 1;
        long high = chain.head().height();
        while (low <= high) {
            long middle = low + (high - low) / 2;
            Optional<StoredCertificate> found =
                    firstStored(middle).filter(stored -> stored.round().compareTo(limit) <= 0);
            if (found.isPresent()) {
                last = found;
                low = found.get().height() + 1;
            } else {
                high = middle - 1;
            }
        }
        return last;
    }

    /** Skips recovery certificates, which have no round. */
    private Optional<StoredCertificate> firstStored(long from) {
        ChainReader reader = chain.reader();
        Optional<Long> height = reader.firstCertified(from);
        while (height.isPresent()) {
            Bytes certificate = reader.certificate(height.get());
            Optional<Round> round = evidenceVerifier.roundOf(certificate);
            if (round.isPresent()) {
                return Optional.of(new StoredCertificate(height.get(), round.get(), certificate));
            }
            height = reader.firstCertified(height.get() + 1);
        }
        return Optional.empty();
    }
}
