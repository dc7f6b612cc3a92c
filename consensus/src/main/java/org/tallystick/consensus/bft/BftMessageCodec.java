package org.tallystick.consensus.bft;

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

/**
 * The canonical encoding of consensus messages for one chain and epoch. Also used for stored certificates, evidence and journal
 * records. Decoding accepts only input that re-encodes to the same bytes.
 */
final class BftMessageCodec {
    private static final int VERSION = 1;
    private static final int REPEAT = 1;

    private static final int PROPOSAL = 1;
    private static final int VOTE = 2;
    private static final int CERTIFICATE = 3;
    private static final int BLOCK_REQUEST = 4;
    private static final int BLOCK_REPLY = 5;
    private static final int CERTIFICATE_REQUEST = 6;
    private static final int VOTE_QUERY = 7;
    private static final int VOTE_REPORT = 8;
    private static final int EPOCH_QUERY = 9;
    private static final int EPOCH_REPORT = 10;
    private static final int SIGNED_VOTE_REPORT = 11;
    private static final int BARRIER_QUERY = 12;
    private static final int BARRIER_REPORT = 13;

    /** Identifies redundant certificates. */
    interface CertificateFilter {
        /** Nothing is known. */
        CertificateFilter NOTHING = (subject, signers) -> false;

        /**
         * Whether decoding a certificate can be skipped.
         *
         * @param signers as in the encoding: bit i for validator i
         */
        boolean isKnown(Subject subject, Bytes signers);
    }

    private final Hash chainId;
    private final long epoch;
    private final int validators;
    private final Subject[] lastRead = new Subject[VoteKind.values().length]; // by kind

    BftMessageCodec(Hash chainId, long epoch, int validators) {
        this.chainId = chainId;
        this.epoch = epoch;
        this.validators = validators;
    }

    Bytes encode(Item item) {
        return encode(new Envelope(false, List.of(item)));
    }

    Bytes encode(Envelope envelope) {
        return broadcast(envelope).message();
    }

    /** Encodes a broadcast. It includes the offset of a block body, if there is one. */
    Effect.Broadcast broadcast(Envelope envelope) {
        CanonicalWriter out = new CanonicalWriter(estimate(envelope.items()));
        out.u8(VERSION).u8(envelope.repeat() ? REPEAT : 0).hash(chainId).u64(epoch);
        out.u8(envelope.items().size());
        Effect.BlockBodyRange place = null;
        for (Item item : envelope.items()) {
            write(out, item);
            if (item instanceof BftProposal proposal) {
                place = bodyRange(proposal.block(), out.size());
            } else if (item instanceof Item.BlockReply reply) {
                place = bodyRange(reply.block(), out.size());
            }
        }
        return new Effect.Broadcast(Bytes.wrap(out.toArray()), Optional.ofNullable(place));
    }

    private static Effect.BlockBodyRange bodyRange(ProposedBlock block, int end) {
        return new Effect.BlockBodyRange(
                block.hash(), end - block.body().size(), block.body().size());
    }

    /** Peeks at a message's epoch; -1 if the message is too short. */
    static long epochOf(Bytes message) {
        int at = 2 + Hash.SIZE;
        return message.size() < at + Long.BYTES ? -1 : message.toBuffer().getLong(at) & Long.MAX_VALUE;
    }

    /** Peeks at the view of a single-certificate message; -1 for any other message. */
    static long viewOfCertificate(Bytes message) {
        int count = 2 + Hash.SIZE + Long.BYTES;
        int view = count + 3; // after tag and kind
        boolean isOne =
                message.size() >= view + Long.BYTES && message.get(count) == 1 && message.get(count + 1) == CERTIFICATE;
        return isOne ? message.toBuffer().getLong(view) & Long.MAX_VALUE : -1;
    }

    /** Whether a message consists only of a block's finalization. Checks neither signatures nor epoch. */
    static boolean isFinalizationOf(Bytes message, Hash block) {
        int kind = 2 + Hash.SIZE + Long.BYTES + 2;
        int hash = kind + 1 + 2 * Long.BYTES;
        return message.size() > hash + Hash.SIZE
                && message.get(kind - 2) == 1
                && message.get(kind - 1) == CERTIFICATE
                && message.get(kind) == VoteKind.FINALIZE.tag()
                && message.toBuffer()
                        .slice(hash, Hash.SIZE)
                        .equals(block.toBytes().toBuffer());
    }

    Envelope decode(Bytes message) throws MalformedException {
        return decode(message, CertificateFilter.NOTHING);
    }

    /**
     * Decodes a message, skipping redundant certificates, which every validator broadcasts; only their signature lengths are
     * read. Retransmissions are decoded in full.
     */
    Envelope decode(Bytes message, CertificateFilter known) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(message);
        int version = in.u8("message version");
        if (version != VERSION) {
            throw new MalformedException("message version " + version + " is not known; this is version " + VERSION);
        }
        int flags = in.u8("flags");
        if ((flags & ~REPEAT) != 0) {
            throw new MalformedException("unknown flags " + flags);
        }
        if (!in.hash("chain id").equals(chainId)) {
            throw new MalformedException("the message belongs to another chain");
        }
        long named = in.u64("epoch");
        if (named != epoch) {
            throw new MalformedException("the message is of epoch " + named + ", not " + epoch);
        }
        int count = in.u8("number of items");
        if (count > Limits.MAX_ITEMS) {
            throw new MalformedException(count + " items, at most " + Limits.MAX_ITEMS);
        }
        List<Item> items = new ArrayList<>(Math.min(count, 16));
        try {
            CertificateFilter passedOver = flags == REPEAT ? CertificateFilter.NOTHING : known;
            for (int i = 0; i < count; i++) {
                Item item = read(in, passedOver);
                if (item != null) {
                    items.add(item);
                }
            }
            in.end("message");
            return new Envelope(flags == REPEAT, items);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    private static int estimate(List<Item> items) {
        int size = 64;
        for (Item item : items) {
            if (item instanceof BftProposal proposal) {
                size += 700 + proposal.block().body().size();
            } else if (item instanceof Item.BlockReply reply) {
                size += 700 + reply.block().body().size();
            } else if (item instanceof Certificate certificate) {
                size += 200 + 66 * certificate.votes().size();
            } else {
                size += 160;
            }
        }
        return size;
    }

    private void write(CanonicalWriter out, Item item) {
        if (item instanceof BftProposal proposal) {
            out.u8(PROPOSAL).u64(proposal.view()).u64(proposal.parentView()).bytes16(proposal.signature());
            writeBlock(out, proposal.block());
        } else if (item instanceof Vote vote) {
            writeVote(out.u8(VOTE), vote);
        } else if (item instanceof Certificate certificate) {
            writeCertificate(out.u8(CERTIFICATE), certificate);
        } else if (item instanceof Item.BlockRequest request) {
            out.u8(BLOCK_REQUEST).hash(request.block());
        } else if (item instanceof Item.BlockReply reply) {
            writeBlock(out.u8(BLOCK_REPLY), reply.block());
        } else if (item instanceof Item.CertificateRequest request) {
            out.u8(CERTIFICATE_REQUEST).u64(request.from()).u64(request.to());
        } else if (item instanceof Item.VoteQuery query) {
            out.u8(VOTE_QUERY).u16(query.validator()).u64(query.nonce()).bytes16(query.signature());
        } else if (item instanceof Item.VoteReport report) {
            writeReport(out.u8(VOTE_REPORT), report);
        } else if (item instanceof Item.SignedVoteReport signed) {
            writeReport(out.u8(SIGNED_VOTE_REPORT), signed.report());
            out.u16(signed.reporter()).bytes16(signed.signature());
        } else if (item instanceof Item.EpochQuery) {
            out.u8(EPOCH_QUERY);
        } else if (item instanceof Item.EpochReport) {
            out.u8(EPOCH_REPORT);
        } else if (item instanceof Item.BarrierQuery query) {
            out.u8(BARRIER_QUERY).u16(query.validator() + 1).hash(query.nonce()).u64(query.finalView());
        } else if (item instanceof Item.BarrierReport report) {
            writeReport(out.u8(BARRIER_REPORT), report);
            out.bytes16(report.signature());
        }
    }

    private Item read(CanonicalReader in, CertificateFilter known) throws MalformedException {
        int tag = in.u8("kind of item");
        return switch (tag) {
            case PROPOSAL -> {
                long view = in.u64("view");
                long parentView = in.u64("view of the parent");
                Bytes signature = readSignature(in);
                yield new BftProposal(view, parentView, readBlock(in), signature);
            }
            case VOTE -> readVote(in);
            case CERTIFICATE -> readCertificate(in, known);
            case BLOCK_REQUEST -> new Item.BlockRequest(in.hash("block"));
            case BLOCK_REPLY -> new Item.BlockReply(readBlock(in));
            case CERTIFICATE_REQUEST -> new Item.CertificateRequest(in.u64("first view"), in.u64("last view"));
            case VOTE_QUERY -> new Item.VoteQuery(readValidator(in), in.u64("nonce"), readSignature(in));
            case VOTE_REPORT -> readReport(in);
            case SIGNED_VOTE_REPORT -> new Item.SignedVoteReport(readReport(in), readValidator(in), readSignature(in));
            case EPOCH_QUERY -> new Item.EpochQuery();
            case EPOCH_REPORT -> new Item.EpochReport();
            case BARRIER_QUERY -> readBarrierQuery(in);
            case BARRIER_REPORT -> readBarrierReport(in);
            default -> throw new MalformedException("unknown kind of item " + tag);
        };
    }

    private static Bytes readSignature(CanonicalReader in) throws MalformedException {
        return in.bytes16("signature", Limits.MAX_SIGNATURE);
    }

    /** Writes a report's fields, for a message or for its signature. */
    static void writeReport(CanonicalWriter out, Item.VoteReport report) {
        out.u16(report.about()).u64(report.nonce()).u64(report.height());
        out.u8(report.highest().isPresent() ? 1 : 0);
        report.highest().ifPresent(vote -> writeVote(out, vote));
    }

    private Item.VoteReport readReport(CanonicalReader in) throws MalformedException {
        int about = readValidator(in);
        long nonce = in.u64("nonce");
        long height = in.u64("height");
        int present = in.u8("presence of a vote");
        if (present > 1) {
            throw new MalformedException("presence of a vote is " + present + ", not 0 or 1");
        }
        Optional<Vote> highest = present == 1 ? Optional.of(readVote(in)) : Optional.empty();
        if (highest.isPresent() && highest.get().validator() != about) {
            throw new MalformedException("the reported vote is another validator's");
        }
        return new Item.VoteReport(about, nonce, height, highest);
    }

    private Item.BarrierQuery readBarrierQuery(CanonicalReader in) throws MalformedException {
        int validator = in.u16("requester") - 1;
        if (validator >= validators) {
            throw new MalformedException("validator " + validator + " of " + validators);
        }
        return new Item.BarrierQuery(validator, in.hash("nonce"), in.u64("final view"));
    }

    /** Writes a report's fields other than its signature. */
    static void writeReport(CanonicalWriter out, Item.BarrierReport report) {
        out.u16(report.reporter()).u64(report.view()).u8(report.nonces().size());
        report.nonces().forEach(out::hash);
    }

    private Item.BarrierReport readBarrierReport(CanonicalReader in) throws MalformedException {
        int reporter = readValidator(in);
        long view = in.u64("view");
        List<Hash> nonces = new ArrayList<>();
        for (int left = in.u8("number of nonces"); left > 0; left--) {
            nonces.add(in.hash("nonce"));
        }
        return new Item.BarrierReport(reporter, view, nonces, readSignature(in));
    }

    private static void writeBlock(CanonicalWriter out, ProposedBlock block) {
        out.bytes32(HeaderCodec.encode(block.header())).bytes32(block.body());
    }

    private static ProposedBlock readBlock(CanonicalReader in) throws MalformedException {
        Bytes encoded = in.bytes32("header", Limits.MAX_HEADER);
        BlockHeader header = HeaderCodec.decode(encoded);
        Bytes body = in.bytes32("body", Limits.MAX_BODY);
        return new ProposedBlock(header, HeaderCodec.hash(encoded), body);
    }

    private static void writeSubject(CanonicalWriter out, Subject subject) {
        out.u8(subject.kind().tag()).u64(subject.view()).u64(subject.height()).hash(subject.block());
    }

    /** Interns the subject that a view's votes share: with many validators, votes dominate memory use. */
    private Subject readSubject(CanonicalReader in) throws MalformedException {
        int tag = in.u8("kind of vote");
        VoteKind kind = VoteKind.ofTag(tag);
        if (kind == null) {
            throw new MalformedException("unknown kind of vote " + tag);
        }
        Subject read = new Subject(kind, in.u64("view"), in.u64("height"), in.hash("block"));
        Subject last = lastRead[kind.ordinal()];
        if (read.equals(last)) {
            return last;
        }
        lastRead[kind.ordinal()] = read;
        return read;
    }

    private static void writeVote(CanonicalWriter out, Vote vote) {
        writeSubject(out, vote.subject());
        out.u16(vote.validator()).bytes16(vote.signature());
    }

    private Vote readVote(CanonicalReader in) throws MalformedException {
        Subject subject = readSubject(in);
        int validator = readValidator(in);
        return new Vote(subject, validator, readSignature(in));
    }

    private int readValidator(CanonicalReader in) throws MalformedException {
        int validator = in.u16("validator");
        if (validator >= validators) {
            throw new MalformedException("validator " + validator + " of " + validators);
        }
        return validator;
    }

    private void writeCertificate(CanonicalWriter out, Certificate certificate) {
        writeSubject(out, certificate.subject());
        byte[] bitmap = new byte[(validators + 7) / 8];
        for (Vote vote : certificate.votes()) {
            bitmap[vote.validator() >> 3] |= (byte) (1 << (vote.validator() & 7));
        }
        out.raw(Bytes.wrap(bitmap));
        for (Vote vote : certificate.votes()) {
            out.bytes16(vote.signature());
        }
    }

    /** Returns null if the certificate is redundant. */
    private Certificate readCertificate(CanonicalReader in, CertificateFilter known) throws MalformedException {
        Subject subject = readSubject(in);
        Bytes bitmap = in.raw("signers", (validators + 7) / 8);
        boolean needless = known.isKnown(subject, bitmap);
        List<Vote> votes = new ArrayList<>(needless ? 0 : validators);
        for (int i = 0; i < bitmap.size() * 8; i++) {
            if ((bitmap.get(i >> 3) >> (i & 7) & 1) == 0) {
                continue;
            }
            if (i >= validators) {
                throw new MalformedException("signer " + i + " of " + validators);
            }
            if (needless) {
                in.skip16("signature", Limits.MAX_SIGNATURE);
            } else {
                votes.add(new Vote(subject, i, readSignature(in)));
            }
        }
        return needless ? null : new Certificate(subject, votes);
    }
}
