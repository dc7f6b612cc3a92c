package org.tallystick.internal.node.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Consecutive blocks received from a peer, up to the last with a certificate. The headers are hash-linked; certificates and
 * bodies are verified later.
 *
 * @param peer the sender
 * @param blocks at least one
 * @param certificates one per block; empty bytes for a block without one
 * @param bytes the total size
 */
record Range(NodeId peer, List<ProposedBlock> blocks, List<Bytes> certificates, long bytes) {
    /** Until a part is written, a state read may search the changes of each of its blocks. */
    private static final int MAX_BLOCKS_PER_PART = 24;

    /** Blocks that can be verified together, with the certificate of the last. */
    record Part(List<ProposedBlock> blocks, Bytes certificate) {
        ProposedBlock last() {
            return blocks.get(blocks.size() - 1);
        }
    }

    /** Decodes a peer's blocks; empty if none has a certificate. */
    static Optional<Range> read(NodeId peer, List<StoredBlock> stored) throws MalformedException {
        int end = stored.size();
        while (end > 0 && stored.get(end - 1).certificate().size() == 0) {
            end--;
        }
        if (end == 0) {
            return Optional.empty();
        }
        List<ProposedBlock> blocks = new ArrayList<>(end);
        List<Bytes> certificates = new ArrayList<>(end);
        long bytes = 0;
        for (StoredBlock block : stored.subList(0, end)) {
            BlockHeader header = HeaderCodec.decode(block.header());
            Hash hash = HeaderCodec.hash(block.header());
            if (!blocks.isEmpty() && !follows(header, blocks.get(blocks.size() - 1))) {
                throw new MalformedException("non-consecutive blocks");
            }
            blocks.add(new ProposedBlock(header, hash, block.body()));
            certificates.add(block.certificate());
            bytes += block.size();
        }
        return Optional.of(new Range(peer, blocks, certificates, bytes));
    }

    private static boolean follows(BlockHeader header, ProposedBlock parent) {
        return header.parent().equals(parent.hash())
                && header.height() == parent.header().height() + 1;
    }

    long first() {
        return blocks.get(0).header().height();
    }

    /** Returns the unverified certificate of one of the blocks, if it has one. */
    Optional<Bytes> certificateOf(ProposedBlock block) {
        return Optional.of(certificates.get((int) (block.header().height() - first())))
                .filter(certificate -> certificate.size() > 0);
    }

    long last() {
        return blocks.get(blocks.size() - 1).header().height();
    }

    /**
     * Returns the blocks above a height for which the given configuration is active, up to the last with a certificate, or the
     * first with one beyond the size limit. The next validators are known only once the epoch's last block is final locally.
     *
     * @return empty when there is none
     */
    Optional<Part> part(long above, Hash config, long bytesPerPart) {
        int from = 0;
        while (from < blocks.size() && blocks.get(from).header().height() <= above) {
            from++;
        }
        int to = from;
        int certified = from;
        if (from < blocks.size()
                && RecoveryBlock.isRecovery(blocks.get(from).header())
                && blocks.get(from).header().configHash().equals(config)) {
            return Optional.of(new Part(List.of(blocks.get(from)), certificates.get(from)));
        }
        long partBytes = 0;
        while (to < blocks.size()
                && (certified == from || (partBytes < bytesPerPart && to - from < MAX_BLOCKS_PER_PART))
                && blocks.get(to).header().configHash().equals(config)
                && !RecoveryBlock.isRecovery(blocks.get(to).header())) {
            if (certificates.get(to).size() > 0) {
                certified = to + 1;
            }
            partBytes += blocks.get(to).body().size();
            to++;
        }
        return certified == from
                ? Optional.empty()
                : Optional.of(new Part(List.copyOf(blocks.subList(from, certified)), certificates.get(certified - 1)));
    }
}
