package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonText;
import org.tallystick.model.Bytes;

class Es256Test {
    private static final Bytes MESSAGE = Bytes.utf8("sample");

    @Test
    void signsAsTheExampleOfRfc6979() {
        BigInteger secret = new BigInteger("c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721", 16);

        assertThat(Es256.sign(secret, MESSAGE).toHex())
                .isEqualTo("efd48b2aacb6a8fd1140dd9cd45e81d69d2c877b56aaf991c34d0ea84eaf3716"
                        + "f7cb1c942d657c41d436c7a1b6e29f65f3e900dbb9aff4064dc4ab2f843acda8");
    }

    @Test
    void aSignatureHasExactly64Bytes() {
        Bytes signature = Delft.PHONE.sign(MESSAGE);
        Bytes key = Delft.PHONE.publicKey();

        assertThat(Es256.verify(key, MESSAGE, signature)).isTrue();
        assertThat(Es256.verify(key, MESSAGE, signature.slice(0, 62))).isFalse();
        assertThat(Es256.verify(key, MESSAGE, Bytes.fromHex(signature.toHex() + "00")))
                .isFalse();
    }

    @Test
    void whatIsNoPointVerifiesNothing() {
        Bytes signature = Delft.PHONE.sign(MESSAGE);
        for (String key : List.of(
                "",
                "00",
                "00".repeat(33),
                "02" + "ff".repeat(32),
                "02" + "00".repeat(31) + "01",
                "04" + "11".repeat(64))) {
            assertThat(Es256.point(Bytes.fromHex(key))).as(key).isEmpty();
            assertThat(Es256.verify(Bytes.fromHex(key), MESSAGE, signature)).isFalse();
        }
    }

    @Test
    void aJsonWebKeyHasTheSamePoint() throws Exception {
        Bytes key = Delft.PHONE.publicKey();

        Bytes read = Es256.fromJwk(JsonText.parse(JsonText.compact(Es256.toJwk(key))));

        assertThat(read).isEqualTo(key);
    }
}
