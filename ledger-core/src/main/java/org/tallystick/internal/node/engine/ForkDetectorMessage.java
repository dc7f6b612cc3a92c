package org.tallystick.internal.node.engine;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.Proof;

/** A message between the {@link ForkDetector}s of two nodes. Its proofs are unverified. */
sealed interface ForkDetectorMessage {
    int PROBE = 17;
    int REPORT = 18;
    int MAX_BYTES = 1 << 20;

    byte[] encode();

    /**
     * One step of the binary search for the epoch of a fork, which is from {@code low} to {@code high}.
     *
     * @param last the proof of the sender's last block in {@code epoch}
     */
    record Probe(long low, long high, long epoch, Proof last) implements ForkDetectorMessage {
        public Probe {
            if (epoch < low || epoch > high) {
                throw new IllegalArgumentException("the epoch is outside the range of the search");
            }
        }

        @Override
        public byte[] encode() {
            return new CanonicalWriter(1_024)
                    .u8(PROBE)
                    .u64(low)
                    .u64(high)
                    .u64(epoch)
                    .bytes32(last.toBytes())
                    .toArray();
        }
    }

    /** The result of a search. */
    record Report(ForkEvidence evidence) implements ForkDetectorMessage {
        @Override
        public byte[] encode() {
            return new CanonicalWriter(2_048)
                    .u8(REPORT)
                    .u64(evidence.epoch())
                    .bytes32(evidence.first().toBytes())
                    .bytes32(evidence.second().toBytes())
                    .toArray();
        }
    }

    static ForkDetectorMessage decode(byte[] payload) throws MalformedException {
        return CanonicalReader.<ForkDetectorMessage>whole(Bytes.wrap(payload), "fork message", in -> switch (in.u8(
                "kind")) {
            case PROBE -> new Probe(in.u64("lowest epoch"), in.u64("highest epoch"), in.u64("epoch"), readProof(in));
            case REPORT -> new Report(new ForkEvidence(in.u64("epoch"), readProof(in), readProof(in)));
            default -> throw new MalformedException("it is neither a probe nor a report");
        });
    }

    /** The size limit leaves room to put any two proofs into a report. */
    private static Proof readProof(CanonicalReader in) throws MalformedException {
        return Proof.read(in.bytes32("proof", MAX_BYTES / 4));
    }
}
