package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.Reason;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.WrongAddress;
import org.tallystick.contracts.agreement.TermsRecords.WrongIban;
import org.tallystick.contracts.agreement.TermsRecords.WrongKvk;
import org.tallystick.contracts.agreement.TermsRecords.WrongOin;
import org.tallystick.contracts.agreement.TermsRecords.WrongVatNumber;

class ParticularsValidatorTest {
    private static final String OIN = "00000001001234567000";

    private static Optional<Reason> faultOf(String name, NumberKind kind, String number, String vat, String iban) {
        return new Particulars(name, "Markt 1", "2611 GS", "Delft", kind, number, vat, iban).fault();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0000000100123456700",
                "000000010012345670000",
                "0000000100123456700A",
                " 0000000100123456700",
                "12345678",
                "0000000100123456700٣"
            })
    void anOinHasExactlyTwentyDigits(String number) {
        assertThat(faultOf("Delft", NumberKind.OIN, number, "", PartiesFixture.IBAN))
                .contains(new WrongOin());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1234567", "123456789", "1234567X", OIN})
    void aKvkNumberHasExactlyEight(String number) {
        assertThat(faultOf("Delft", NumberKind.KVK, number, "", PartiesFixture.IBAN))
                .contains(new WrongKvk());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ",
                "001234567B01",
                "nl001234567B01",
                "NL001234567C01",
                "NL00123456B01",
                "NL00123456XB01",
                "NL001234567B0X",
                "BE001234567B01"
            })
    void aVatNumberIsDutch(String vat) {
        assertThat(faultOf("Delft", NumberKind.OIN, OIN, vat, PartiesFixture.IBAN))
                .contains(new WrongVatNumber());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "NL",
                "NL91ABNA0417164301",
                "NL19ABNA0417164300",
                "nl91abna0417164300",
                "NL91 ABNA 0417 1643 00",
                "NL91ABNA041716430",
                "NL91ABNA04171643 0",
                "TR330006100519786457841326"
            })
    void anIbanHasItsCheckDigitsAndIsWithinSepa(String iban) {
        assertThat(faultOf("Delft", NumberKind.OIN, OIN, "", iban)).contains(new WrongIban());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"NL91ABNA0417164300", "BE68539007547034", "DE89370400440532013000", "FR1420041010050500013M02606"
            })
    void rightParticularsPass(String iban) {
        assertThat(faultOf("Súdwest-Fryslân & <Co>", NumberKind.OIN, OIN, "", iban))
                .isEmpty();
        assertThat(faultOf("'s-Hertogenbosch", NumberKind.KVK, "01234567", PartiesFixture.VAT_NUMBER, iban))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, '\n', 0x1b, 0x85, 0x200b, 0x202e, 0x2066, 0xfeff, 0xffff})
    void noTextHasACharacterThatBreaksOrDisguisesAnInvoice(int character) {
        assertThat(faultOf("Del" + (char) character + "ft", NumberKind.OIN, OIN, "", PartiesFixture.IBAN))
                .contains(new WrongAddress());
    }

    @ParameterizedTest
    @ValueSource(ints = {' ', 0xa0, 0x2003, 0x3000})
    void aNameIsNotBlank(int space) {
        assertThat(faultOf(Character.toString(space), NumberKind.OIN, OIN, "", PartiesFixture.IBAN))
                .contains(new WrongAddress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/1", "delft/", "delft/sport", "delft/1/2", "delft/-1", "delft/12345678901234567890"})
    void aPartyIsAMemberOrANumberUnderOne(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Party(name));
    }

    @Test
    void anOutsideSupplierIsHostedByTheMemberInItsName() {
        assertThat(Party.outside("Den Haag", Long.MAX_VALUE).host()).isEqualTo("Den Haag");
        assertThat(new Party("delft").isOutside()).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> new Party("é".repeat(33)));
    }
}
