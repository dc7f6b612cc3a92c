package org.tallystick.p2p;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;

/**
 * The optional frames that a node understands. It announces them in a trailing field of ACCEPT and CONFIRM, which a version
 * without optional frames skips.
 */
final class ChannelFeatures {
    private static final int FIELD = 15;
    private static final long REPORTS = 1;

    private ChannelFeatures() {}

    /** The field that announces this version's features. */
    static UnknownFieldSet own() {
        return UnknownFieldSet.newBuilder()
                .addField(
                        FIELD,
                        UnknownFieldSet.Field.newBuilder().addVarint(REPORTS).build())
                .build();
    }

    /** Whether the sender of an ACCEPT or CONFIRM understands {@link FrameType#REPORT}. */
    static boolean acceptsReports(Message handshake) {
        return handshake.getUnknownFields().getField(FIELD).getVarintList().stream()
                .anyMatch(features -> (features & REPORTS) != 0);
    }
}
