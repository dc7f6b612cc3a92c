package org.tallystick.internal.engine;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.EvidenceVerifier.Round;

/**
 * This node's certificates by their round: those beside its final blocks, and those that the engine has handed over. The latter
 * are in memory, where the oldest make room. Safe for use by several threads; lookups block on the disk.
 */
final class KeptCertificates {
    /** The bytes of certificates of rounds that made no block final. Such rounds are rare without faults. */
    static final int MAX_BYTES = 4 << 20;

    /** Of how many epochs the certificate of the last final round is kept. */
    static final int MAX_EPOCHS = 16;

    private record Placed(long height, Round round, Bytes certificate) {}

    private final FinalChain chain;
    private final EvidenceVerifier judge;
    private final NavigableMap<Round, Bytes> unfinished = new TreeMap<>(); // guarded by this
    private final NavigableMap<Round, Bytes> lastFinal = new TreeMap<>(); // guarded by this; one for each epoch
    private long bytes; // guarded by this; of the unfinished

    KeptCertificates(FinalChain chain, EvidenceVerifier judge) {
        this.chain = chain;
        this.judge = judge;
    }

    synchronized void keep(Effect.KeepCertificate effect) {
        Bytes certificate = effect.certificate();
        Optional<Round> round = judge.roundOf(certificate);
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

    /** All certificates of the last round of an epoch that made a block final here. */
    List<Bytes> lastOf(long epoch) {
        Optional<Placed> last = lastStored(new Round(epoch, Long.MAX_VALUE))
                .filter(stored -> stored.round().epoch() == epoch);
        return last.map(stored -> with(stored.round(), last)).orElse(List.of());
    }

    private synchronized List<Bytes> with(Round round, Optional<Placed> stored) {
        return Stream.of(
                        stored.map(Placed::certificate),
                        Optional.ofNullable(lastFinal.get(round)),
                        Optional.ofNullable(unfinished.get(round)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The last stored certificate that is not of a later round, by a binary search over the heights. */
    private Optional<Placed> lastStored(Round limit) {
        Optional<Placed> last = Optional.empty();
        long low = 1;
        long high = chain.head().height();
        while (low <= high) {
            long middle = low + (high - low) / 2;
            Optional<Placed> found =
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

    /** Passes over the certificates of recoveries, which have no round. */
    private Optional<Placed> firstStored(long from) {
        ChainReader reader = chain.reader();
        Optional<Long> height = reader.firstCertified(from);
        while (height.isPresent()) {
            Bytes certificate = reader.certificate(height.get());
            Optional<Round> round = judge.roundOf(certificate);
            if (round.isPresent()) {
                return Optional.of(new Placed(height.get(), round.get(), certificate));
            }
            height = reader.firstCertified(height.get() + 1);
        }
        return Optional.empty();
    }
}
