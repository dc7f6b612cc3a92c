package org.tallystick.internal.client.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.client.remote.SharedRequestCodec.PartResponse;
import org.tallystick.model.Bytes;

class SharedRequestCodecTest {
    private static final Bytes BODY = Bytes.utf8("final");

    private static List<PartResponse> roundTrip(List<PartResponse> responses, int pieceBytes)
            throws MalformedException {
        Bytes encoded = WireCodec.encode(out -> responses.forEach(part -> SharedRequestCodec.write(part, out)));
        SharedRequestCodec.ResponseReader reader = new SharedRequestCodec.ResponseReader(3, BODY.size());
        List<PartResponse> read = new ArrayList<>();
        for (int from = 0; from < encoded.size(); from += pieceBytes) {
            reader.read(
                    encoded.slice(from, Math.min(pieceBytes, encoded.size() - from))
                            .toBuffer(),
                    read::add);
        }
        return read;
    }

    @Test
    void aResponseIsReadHoweverItIsFragmented() throws MalformedException {
        List<PartResponse> responses = List.of(
                new PartResponse(2, 200, BODY), new PartResponse(0, 429, BODY), new PartResponse(1, 202, Bytes.EMPTY));

        for (int pieceBytes = 1; pieceBytes < 40; pieceBytes++) {
            assertThat(roundTrip(responses, pieceBytes)).isEqualTo(responses);
        }
    }

    @Test
    void aRepeatedUnknownOrOversizedResponseIsMalformed() {
        PartResponse first = new PartResponse(0, 200, BODY);
        for (PartResponse second :
                List.of(first, new PartResponse(3, 200, BODY), new PartResponse(1, 200, Bytes.utf8("longer")))) {
            assertThatThrownBy(() -> roundTrip(List.of(first, second), 100)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aRequestIsLimitedInPartsAndBytes() throws MalformedException {
        List<Bytes> largest = Collections.nCopies(64, Bytes.wrap(new byte[250]));
        assertThat(SharedRequestCodec.decodeRequest(SharedRequestCodec.encodeRequest(largest)))
                .isEqualTo(largest);

        for (List<Bytes> parts : List.of(
                List.<Bytes>of(), Collections.nCopies(65, BODY), Collections.nCopies(2, Bytes.wrap(new byte[8_001])))) {
            assertThatThrownBy(() -> SharedRequestCodec.decodeRequest(SharedRequestCodec.encodeRequest(parts)))
                    .isInstanceOf(MalformedException.class);
        }
    }
}
