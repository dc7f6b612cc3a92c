package org.tallystick.benchmarks.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class ControlCodecTest {
    private static final Hash ONE = Sha256.hash(Bytes.utf8("one"));
    private static final Hash TWO = Sha256.hash(Bytes.utf8("two"));

    @Test
    void everyResponseRoundTrips() throws Exception {
        for (ControlResponse response : List.of(
                new ControlResponse.Final(true, 7, ""),
                new ControlResponse.Final(false, 8, "insufficient-balance: the sender has 0"),
                new ControlResponse.Rejected(Rejection.Reason.POOL_FULL, "full"),
                new ControlResponse.Indeterminate("closed"),
                new ControlResponse.Value(9, Bytes.utf8("answer")),
                new ControlResponse.Pending(),
                new ControlResponse.Dropped("expired"),
                new ControlResponse.Unknown(99))) {
            assertThat(ControlCodec.response(ControlCodec.encode(response))).isEqualTo(response);
        }
    }

    @Test
    void requestsAndResponsesRoundTrip() throws Exception {
        NodeReport report = new NodeReport(true, false, "validator", 3, ONE, TWO, 44, 2);
        assertThat(ControlCodec.report(ControlCodec.encode(report))).isEqualTo(report);

        BlockSummary.Content content = new BlockSummary.Content(new AccountId(ONE), Bytes.utf8("call"));
        List<BlockSummary.Entry> entries = List.of(
                new BlockSummary.Entry(TWO, true, Optional.empty()),
                new BlockSummary.Entry(ONE, false, Optional.of(content)));
        BlockSummary block = new BlockSummary(3, ONE, TWO, ONE, entries);
        CanonicalWriter out = new CanonicalWriter(16);
        ControlCodec.write(block, out);
        ControlCodec.write(block, out);
        assertThat(ControlCodec.blocks(out.toArray())).containsExactly(block, block);

        ContractCodec codec = new TokenContract().codec();
        TokenContract.AssetOf query = new TokenContract.AssetOf(ONE);
        assertThat(ControlCodec.queryRequest(ControlCodec.encode(codec, query)))
                .isEqualTo(new ControlCodec.QueryRequest(TokenContract.ID, codec.encode(query)));

        List<ControlCodec.Lane> lanes = List.of(new ControlCodec.Lane(new AccountId(TWO), 65_535));
        assertThat(ControlCodec.lanes(ControlCodec.encodeLanes(lanes))).isEqualTo(lanes);
        assertThat(ControlCodec.numbers(ControlCodec.encodeNumbers(List.of(1L, 2L))))
                .containsExactly(1L, 2L);
    }

    @Test
    void framesAreReadAsTheyWereWrittenUntilTheEnd() throws Exception {
        FrameBuffer frames = new FrameBuffer(1000);
        assertThat(frames.add(ControlKind.SUBMIT, 1, new byte[] {1, 2, 3})).isTrue();
        assertThat(frames.add(ControlKind.ERROR, -2, new byte[0])).isTrue();
        assertThat(frames.add(ControlKind.ERROR, 3, new byte[1000])).isFalse();
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        frames.writeTo(written);
        frames.writeTo(written);

        DataInputStream in = new DataInputStream(new ByteArrayInputStream(written.toByteArray()));
        ControlFrame first = ControlFrame.read(in);
        assertThat(first.kind()).isEqualTo(ControlKind.SUBMIT);
        assertThat(first.number()).isEqualTo(1);
        assertThat(first.payload()).containsExactly(1, 2, 3);
        assertThat(ControlFrame.read(in).number()).isEqualTo(-2);
        assertThat(ControlFrame.read(in)).isNull();

        frames.close();
        assertThat(frames.add(ControlKind.ERROR, 4, new byte[0])).isFalse();
    }

    @Test
    void rejectsOversizedTruncatedAndUnknownFrames() {
        for (String bad :
                List.of("7fffffff", "00000001aa", "0000000a000000000000000001", "0000000977" + "0".repeat(16))) {
            DataInputStream in = new DataInputStream(
                    new ByteArrayInputStream(Bytes.fromHex(bad).toArray()));
            assertThatThrownBy(() -> {
                        ControlFrame frame = ControlFrame.read(in);
                        assertThat(frame).isNotNull();
                        ControlFrame.read(in);
                        throw new IOException("the end was reached without a rejection");
                    })
                    .as(bad)
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("without a rejection");
        }
    }
}
