package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.sync.wire.StatePart;
import org.tallystick.internal.node.sync.wire.Status;
import org.tallystick.internal.node.sync.wire.SyncResponse;

/** A few bytes from a peer cannot become a heap full of objects. */
class FieldLimitTest {
    private static byte[] repeated(int times, int... part) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < times; i++) {
            for (int octet : part) {
                out.write(octet);
            }
        }
        return out.toByteArray();
    }

    @Test
    @Tag("slow")
    void millionsOfEmptyBlocksAreRejectedUnparsed() {
        byte[] payload = repeated(17_000_000, 0x12, 0);
        assertThatThrownBy(() -> SyncCodec.readBlocks(payload))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("fields");
    }

    @Test
    @Tag("slow")
    void groupsAreRejectedSinceTheirFieldsAreUnbounded() {
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        payload.write(0x0B); // the id, as if it were a group
        payload.writeBytes(repeated(8_000_000, 0x0B, 0x08, 0, 0x0C));
        payload.write(0x0C);
        assertThatThrownBy(() -> SyncCodec.readBlocks(payload.toByteArray()))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("group");
    }

    @Test
    void unknownFieldsAreRejected() {
        assertThatThrownBy(() -> SyncCodec.readBlocks(repeated(1, 0x12, 2, 0x30, 0)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("FinalBlockData");
        assertThatThrownBy(() -> SyncCodec.readResponse(repeated(1, 0x78, 1))).isInstanceOf(MalformedException.class);
    }

    @Test
    void aPartOfTheStateMayHaveAllItsRecords() throws Exception {
        int records = SnapshotServer.BYTES_PER_PART / 7;
        SyncResponse largest = SyncResponse.newBuilder()
                .setState(StatePart.newBuilder()
                        .setId(1)
                        .addAllRecords(Collections.nCopies(records, ByteString.copyFrom(new byte[7]))))
                .build();
        assertThat(SyncCodec.readResponse(largest.toByteArray()))
                .isInstanceOfSatisfying(
                        SyncCodec.PartMessage.class,
                        part -> assertThat(part.records()).hasSize(records));
    }

    @Test
    void nonCanonicalEncodingsAreRejected() throws Exception {
        assertThat(SyncCodec.readBlocks(repeated(1, 0x08, 1)).id()).isEqualTo(1);
        assertThatThrownBy(() -> SyncCodec.readBlocks(repeated(1, 0x08, 0x81, 0)))
                .hasMessageContaining("shortest form");
        assertThatThrownBy(() -> SyncCodec.readBlocks(repeated(2, 0x08, 1))).hasMessageContaining("shortest form");
        assertThatThrownBy(() -> SyncCodec.readBlocks(repeated(1, 0x0A, 0))).hasMessageContaining("wrong type");
        assertThatThrownBy(() -> SyncCodec.readRequest(repeated(1, 0x12, 0x80, 0)))
                .hasMessageContaining("shortest form");
        assertThatThrownBy(() -> SyncCodec.readResponse(repeated(1, 0x12, 0, 0x0A, 0)))
                .hasMessageContaining("shortest form");
        byte[] padded = Status.newBuilder()
                .setHead(ByteString.copyFrom(new byte[32]))
                .setTakingPart(ByteString.copyFrom(new byte[] {1, 0}))
                .build()
                .toByteArray();
        assertThatThrownBy(() -> SyncCodec.readStatus(padded)).hasMessageContaining("zero byte");
    }

    @Test
    void whatEndsTooEarlyIsMalformed() {
        assertThatThrownBy(() -> SyncCodec.readBlocks(repeated(1, 0x12, 100))).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> SyncCodec.readBlocks(repeated(1, 0x14))).isInstanceOf(MalformedException.class);
    }
}
