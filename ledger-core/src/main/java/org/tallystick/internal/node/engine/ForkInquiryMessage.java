package org.tallystick.internal.node.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/**
 * A {@link ForkInquiry} message.
 *
 * @param replies the number of replies still allowed in the exchange, 0 to {@link #MAX_REPLIES}
 * @param certificates unverified certificates in the engine's encoding
 */
record ForkInquiryMessage(int replies, List<Bytes> certificates) {
    /** The message type byte, outside the range of {@link CompactSender.Kind}. */
    static final int KIND = 16;

    static final int MAX_REPLIES = 3;
    static final int MAX_CERTIFICATES = 96;
    static final int MAX_BYTES = 2 << 20;

    /** Creates a message with as many leading certificates as the limits allow. */
    static ForkInquiryMessage of(int replies, Collection<Bytes> wanted) {
        List<Bytes> fitting = new ArrayList<>();
        long size = 3; // kind, replies, count
        for (Bytes certificate : wanted) {
            size += Integer.BYTES + certificate.size();
            if (size <= MAX_BYTES && fitting.size() < MAX_CERTIFICATES) {
                fitting.add(certificate);
            }
        }
        return new ForkInquiryMessage(replies, fitting);
    }

    byte[] encode() {
        CanonicalWriter out = new CanonicalWriter(1024).u8(KIND).u8(replies).u8(certificates.size());
        certificates.forEach(out::bytes32);
        return out.toArray();
    }

    static ForkInquiryMessage decode(byte[] payload) throws MalformedException {
        return CanonicalReader.whole(Bytes.wrap(payload), "testimony", in -> {
            in.version("testimony", KIND);
            int replies = in.u8("replies");
            int count = in.u8("number of certificates");
            if (replies > MAX_REPLIES || count > MAX_CERTIFICATES || payload.length > MAX_BYTES) {
                throw new MalformedException("a fork inquiry has at most 3 replies, 96 certificates and 2 MiB");
            }
            return new ForkInquiryMessage(replies, in.list(count, reader -> reader.bytes32("certificate", MAX_BYTES)));
        });
    }
}
