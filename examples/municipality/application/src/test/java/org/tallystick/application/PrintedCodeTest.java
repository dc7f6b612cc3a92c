package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class PrintedCodeTest {
    /** codes.test.mjs has the same code and key. */
    private static final String CODE = "A0123456789ABCDEFGH6";

    private static final String KEY = "ed25519:65346e17db345687bbe6104945072060807aba4cc36109fc3575063e604cb02a";

    private final PrintedCode code = PrintedCode.parse(CODE).orElseThrow();

    @Test
    void aCodeDerivesTheSameKeyAsInTheWebUi() {
        assertThat(code.key("sport").publicKey()).hasToString(KEY);
        assertThat(code.key("culture").publicKey())
                .isNotEqualTo(code.key("sport").publicKey());
    }

    @Test
    void aSecretAlwaysGivesTheSameCode() {
        byte[] secret = new byte[Hash.SIZE];
        for (int index = 0; index < secret.length; index++) {
            secret[index] = (byte) (0xe0 + index);
        }
        assertThat(PrintedCode.of('A', Hash.of(secret))).isEqualTo(code).hasSameHashCodeAs(code);
    }

    @Test
    void aRandomCodeHasItsKindAndKeepsItsSecretOutOfLogs() {
        PrintedCode card = PrintedCode.random('P');
        assertThat(PrintedCode.parse(card.text())).contains(card);
        assertThat(card).isNotEqualTo(PrintedCode.random('P')).hasToString("PrintedCode[P...]");
        assertThatIllegalArgumentException().isThrownBy(() -> PrintedCode.random('O'));
    }

    @Test
    void smallLettersSpacesHyphensAndLookAlikesAreForgiven() {
        assertThat(PrintedCode.parse(" aOl2-3456 " + CODE.substring(8) + "\n")).contains(code);
        assertThat(PrintedCode.parse(CODE.replace('1', 'I'))).contains(code);
    }

    @Test
    void aWrongCharacterAnExchangeAndAWrongLengthAreNoticed() {
        for (int place = 0; place < CODE.length() - 1; place++) {
            String head = CODE.substring(0, place);
            assertThat(PrintedCode.parse(head + 'Z' + CODE.substring(place + 1)))
                    .isEmpty();
            assertThat(PrintedCode.parse(head + 'U' + CODE.substring(place + 1)))
                    .isEmpty();
            assertThat(PrintedCode.parse(
                            head + CODE.charAt(place + 1) + CODE.charAt(place) + CODE.substring(place + 2)))
                    .isEmpty();
            assertThat(PrintedCode.parse(head)).isEmpty();
        }
    }

    /** codes.test.mjs has the same shares. */
    @Test
    void twoSharesCombineToACodeOfAnyKind() {
        PrintedCode first = PrintedCode.parse("07K2QW9XMD4TZ1HB8RCG").orElseThrow();
        PrintedCode second = PrintedCode.parse("57J0MRCVK5DGMDW578XH").orElseThrow();
        assertThat(PrintedCode.ofShares(first, second).text()).isEqualTo("A0123456789ABCDEFGH6");
        assertThatIllegalArgumentException().isThrownBy(() -> PrintedCode.ofShares(second, first));
        for (char kind : "ABCDEFGHJKMNPQRSTVWXYZ".toCharArray()) {
            PrintedCode whole = PrintedCode.ofShares(
                    PrintedCode.share(kind, true, Secrets.random()), PrintedCode.share(kind, false, Secrets.random()));
            assertThat(whole.kind()).isEqualTo(kind);
        }
    }
}
