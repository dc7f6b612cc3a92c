package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.ProposedBlock;

/** The canonical encoding of {@link ForkMessage}, of a sealed block, and of a sealed header. Immutable. */
public final class ForkCodec {
    private static final int VERSION = 1;
    private static final int BLOCKS = 1;
    private static final int HEAD = 2;
    private static final int REQUEST = 3;
    private static final int PROPOSAL = 4;
    private static final int ACKNOWLEDGEMENT = 5;

    private final Hash chainId;
    private final long epoch;

    /** Creates a codec for one chain and epoch; it rejects messages of any other. */
    public ForkCodec(Hash chainId, long epoch) {
        this.chainId = chainId;
        this.epoch = epoch;
    }

    /** Encodes a broadcast. For a single block it includes the offset, since nodes that lack it will request it. */
    Effect.Broadcast broadcast(ForkMessage message) {
        Bytes encoded = encode(message);
        Optional<ProposedBlock> single = Optional.empty();
        if (message instanceof ForkMessage.Blocks sent && sent.blocks().size() == 1) {
            single = Optional.of(sent.blocks().get(0).block());
        } else if (message instanceof ForkMessage.Proposal proposal) {
            single = Optional.of(proposal.block());
        }
        return new Effect.Broadcast(encoded, single.map(block -> {
            int length = block.body().size();
            return new Effect.BlockBodyRange(block.hash(), encoded.size() - length, length);
        }));
    }

    Bytes encode(ForkMessage message) {
        CanonicalWriter out = new CanonicalWriter(128).u8(VERSION).hash(chainId).u64(epoch);
        if (message instanceof ForkMessage.Blocks sent) {
            out.u8(BLOCKS).u8(sent.blocks().size());
            sent.blocks().forEach(block -> write(block, out));
        } else if (message instanceof ForkMessage.Head head) {
            out.u8(HEAD)
                    .u8(head.replyMode().ordinal())
                    .hash(head.hash())
                    .u64(head.height())
                    .u64(head.finalHeight())
                    .u64(head.nonce())
                    .u8(head.signed().size());
            for (SignedHeader signed : head.signed()) {
                writeSealed(signed.header(), signed.signature(), out.u8(signed.isProposal() ? PROPOSAL : BLOCKS));
            }
        } else if (message instanceof ForkMessage.Request request) {
            out.u8(REQUEST).hash(request.hash()).u64(request.above());
        } else if (message instanceof ForkMessage.Proposal proposal) {
            write(new SealedBlock(proposal.block(), proposal.signature()), out.u8(PROPOSAL));
        } else if (message instanceof ForkMessage.Acknowledgement acknowledgement) {
            out.u8(ACKNOWLEDGEMENT).hash(acknowledgement.block());
        }
        return out.toBytes();
    }

    ForkMessage decode(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        if (in.u8("version") != VERSION || !in.hash("chain id").equals(chainId) || in.u64("epoch") != epoch) {
            throw new MalformedException("a message of another version, chain or epoch");
        }
        ForkMessage message = read(in);
        in.end("message");
        return message;
    }

    private static ForkMessage read(CanonicalReader in) throws MalformedException {
        int kind = in.u8("kind");
        try {
            switch (kind) {
                case BLOCKS -> {
                    int count = in.u8("number of blocks");
                    List<SealedBlock> blocks = new ArrayList<>();
                    for (int i = 0; i < Math.min(count, ForkLimits.MAX_BLOCKS_PER_MESSAGE + 1); i++) {
                        blocks.add(readBlock(in));
                    }
                    return new ForkMessage.Blocks(blocks);
                }
                case HEAD -> {
                    int ask = in.u8("ask");
                    if (ask >= ForkMessage.Head.ReplyMode.values().length) {
                        throw new MalformedException("the reply mode must be 0, 1 or 2, not " + ask);
                    }
                    return new ForkMessage.Head(
                            ForkMessage.Head.ReplyMode.values()[ask],
                            in.hash("head"),
                            in.u64("height"),
                            in.u64("final height"),
                            in.u64("nonce"),
                            readSignedHeaders(in));
                }
                case REQUEST -> {
                    return new ForkMessage.Request(in.hash("block"), in.u64("above"));
                }
                case PROPOSAL -> {
                    SealedBlock signed = readBlock(in);
                    return new ForkMessage.Proposal(signed.block(), signed.seal());
                }
                case ACKNOWLEDGEMENT -> {
                    return new ForkMessage.Acknowledgement(in.hash("block"));
                }
                default -> throw new MalformedException("unknown message kind " + kind);
            }
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    private static List<SignedHeader> readSignedHeaders(CanonicalReader in) throws MalformedException {
        int count = in.u8("number of signed headers");
        List<SignedHeader> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int kind = in.u8("kind of signature");
            if (count > 2 || (kind != BLOCKS && kind != PROPOSAL)) {
                throw new MalformedException("a head has at most two signed headers, each of kind 1 or 4");
            }
            BlockHeader header = readHeader(in.bytes16("header", ForkLimits.MAX_HEADER));
            all.add(new SignedHeader(header, kind == PROPOSAL, in.bytes16("signature", ForkLimits.MAX_SEAL)));
        }
        return List.copyOf(all);
    }

    static void write(SealedBlock block, CanonicalWriter out) {
        writeSealed(block.header(), block.seal(), out);
        out.bytes32(block.block().body());
    }

    static SealedBlock readBlock(CanonicalReader in) throws MalformedException {
        Bytes encoded = in.bytes16("header", ForkLimits.MAX_HEADER);
        Bytes seal = in.bytes16("seal", ForkLimits.MAX_SEAL);
        Bytes body = in.bytes32("body", ForkLimits.MAX_BODY);
        return new SealedBlock(new ProposedBlock(readHeader(encoded), HeaderCodec.hash(encoded), body), seal);
    }

    static BlockHeader readHeader(Bytes encoded) throws MalformedException {
        try {
            return HeaderCodec.decode(encoded);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("header: " + e.getMessage(), e);
        }
    }

    static void writeSealed(BlockHeader header, Bytes seal, CanonicalWriter out) {
        out.bytes16(HeaderCodec.encode(header)).bytes16(seal);
    }

    /** Encodes a header with its seal, in the format used in evidence. */
    public static Bytes sealedHeader(SealedBlock block) {
        CanonicalWriter out = new CanonicalWriter(512);
        writeSealed(block.header(), block.seal(), out);
        return out.toBytes();
    }
}
