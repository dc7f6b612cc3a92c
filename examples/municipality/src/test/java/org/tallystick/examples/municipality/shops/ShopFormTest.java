package org.tallystick.examples.municipality.shops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.shops.ShopFindings.Concern;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;

class ShopFormTest {
    private static final String IBAN = "NL91ABNA0417164300";

    @Test
    void givesOneSpelling() {
        Business shop =
                ShopForm.first(typed(" De\u202e Tol ", "12-A", "1234ab", "1234 5678", "nl91 abna 0417 1643 00"));

        assertThat(shop.name()).isEqualTo("De Tol");
        assertThat(shop.address()).isEqualTo(new Address("Markt", "12-A", "1234 AB", "Kerfstede"));
        assertThat(shop.chamberNumber()).isEqualTo("12345678");
        assertThat(shop.account().iban()).isEqualTo(IBAN);
    }

    @ParameterizedTest
    @CsvSource({
        "Tol, 1, 1234 AB, 12345678, TR610000100000000000000001, ShopIbanOutsideSepa",
        "Tol, 1, 1234 AB, 12345678, NL92ABNA0417164300, ShopIbanMistyped",
        "Tol, 1, 1234 AB, 1234567, NL91ABNA0417164300, BadChamberNumber",
        "Tol, 1, 1234 AB, 00000000, NL91ABNA0417164300, BadChamberNumber",
        "Tol, 1, 1234 AB, ١٢٣٤٥٦٧٨, NL91ABNA0417164300, BadChamberNumber",
        "Tol, 1, 0234 AB, 12345678, NL91ABNA0417164300, BadPostcode",
        "Tol, 01, 1234 AB, 12345678, NL91ABNA0417164300, BadHouseNumber",
        "..., 1, 1234 AB, 12345678, NL91ABNA0417164300, BadText"
    })
    void rejects(String name, String house, String postcode, String number, String iban, String reason) {
        assertThatThrownBy(() -> ShopForm.first(typed(name, house, postcode, number, iban)))
                .hasMessage(reason);
    }

    @Test
    void theSameDetailsChangeNothing() {
        ShopDetails typed = typed("Tol", "1", "1234 AB", "12345678", IBAN);
        Business shop = ShopForm.first(typed);

        assertThat(ShopForm.next(shop, typed)).isEqualTo(shop);
    }

    @Test
    void anAdditionToTheHouseNumberHidesNoSharedAddress() {
        Business shop = ShopForm.first(typed("Tol", "12", "1234 AB", "12345678", IBAN));
        Business other = ShopForm.first(typed("Zeeman", "12 bis", "1234ab", "87654321", "NL69TEST0000000001"));

        assertThat(Screening.between(shop, other)).containsExactly(Concern.SAME_ADDRESS);
    }

    private static ShopDetails typed(String name, String house, String postcode, String number, String iban) {
        return new ShopDetails(
                name, new Address("Markt", house, postcode, "Kerfstede"), number, "Tol", iban, Trade.TOYS);
    }
}
