package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class TokenStatusListTest {
    private final IssuerKey key = Delft.key(1);

    @Test
    void theLowestBitComesFirstAndAnIndexOutsideIsRejected() throws Exception {
        TokenStatusList list =
                read(TokenStatusList.of(Delft.lists(key, 0, 9, 131_071)).toJson());

        assertThat(list.bytes().slice(0, 2).toHex()).isEqualTo("0102");
        assertThat(List.of(list.statusAt(9), list.statusAt(10), list.statusAt(131_071)))
                .containsExactly(1, 0, 1);
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> list.statusAt(131_072));
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> list.statusAt(-1));
    }

    @Test
    void itIsZlibAtLevelNineAndSmall() throws Exception {
        int[] revoked = new Random(1).ints(200, 0, CertificateRecords.LIST_SIZE).toArray();

        Bytes compressed = compressed(TokenStatusList.of(Delft.lists(key, revoked)));

        assertThat(compressed.toHex()).startsWith("78da");
        assertThat(compressed.size()).isLessThan(1_000);
    }

    @Test
    void aStolenOrExpiredKeyHasNothingValid() {
        for (KeyStatus status : List.of(Delft.lists(Delft.stolen(key)), new KeyStatus(key, List.of(), List.of()))) {
            assertThat(TokenStatusList.of(status).bytes().toHex())
                    .isEqualTo("ff".repeat(CertificateRecords.LIST_SIZE / 8));
        }
    }

    @Test
    void aBombAndABrokenStreamAreRejected() throws Exception {
        Bytes good = compressed(TokenStatusList.of(Delft.lists(key)));
        Bytes bomb = compressed(new TokenStatusList(1, Bytes.wrap(new byte[TokenStatusList.MAX_BYTES + 1])));
        List<Bytes> streams = List.of(
                bomb,
                good.slice(0, good.size() - 1),
                Bytes.fromHex(good.toHex() + "00"),
                Bytes.utf8("plain"),
                Bytes.EMPTY);

        for (Bytes stream : streams) {
            assertThatExceptionOfType(MalformedException.class)
                    .isThrownBy(() -> read(Map.of("bits", 1, "lst", Jws.base64(stream))));
        }
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> read(Map.of("bits", 3, "lst", Jws.base64(good))));
    }

    private static Bytes compressed(TokenStatusList list) throws MalformedException {
        return Jws.fromBase64((String) list.toJson().get("lst"));
    }

    private static TokenStatusList read(Map<String, Object> json) throws MalformedException {
        return TokenStatusList.fromJson(JsonText.parse(JsonText.compact(json)));
    }
}
