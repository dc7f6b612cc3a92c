package org.tallystick.examples.municipality.shops;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.BankAccount;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;
import org.tallystick.officefiles.bank.Iban;

/** Validates and normalises entered shop details. */
final class ShopForm {
    /** The maximum name length in a bank transfer. */
    private static final int MAX_NAME = 70;

    private static final int MAX_ADDRESS_PART = 60;
    private static final Pattern POSTCODE = Pattern.compile("([1-9]\\d{3}) ?([A-Z]{2})");
    private static final Pattern HOUSE_NUMBER =
            Pattern.compile("[1-9]\\d{0,4}(?:[ -][A-Za-z0-9]|[A-Za-z])?[A-Za-z0-9 -]{0,6}");

    private ShopForm() {}

    /** Validates a shop's initial details. */
    static Business first(ShopDetails typed) {
        return checked(typed, BankAccount.of("", ""), Optional.empty());
    }

    /** Validates a shop's updated details. */
    static Business next(Business present, ShopDetails typed) {
        return checked(typed, present.account(), present.successor());
    }

    private static Business checked(ShopDetails typed, BankAccount before, Optional<AccountId> successor) {
        return new Business(
                name(typed.name()),
                address(typed.address()),
                chamberNumber(typed.chamberNumber()),
                before.changedTo(name(typed.accountHolder()), iban(typed.iban())),
                typed.trade(),
                successor);
    }

    private static String name(String typed) {
        String name = TypedText.required(typed, MAX_NAME);
        Operation.require(name.codePoints().anyMatch(Character::isLetterOrDigit), "BadText", "max", MAX_NAME);
        return name;
    }

    private static Address address(Address typed) {
        Matcher postcode = POSTCODE.matcher(TypedText.clean(typed.postcode()).toUpperCase(Locale.ROOT));
        Operation.require(postcode.matches(), "BadPostcode");
        String number = TypedText.clean(typed.number());
        Operation.require(HOUSE_NUMBER.matcher(number).matches(), "BadHouseNumber");
        return new Address(
                TypedText.required(typed.street(), MAX_ADDRESS_PART),
                number,
                postcode.group(1) + " " + postcode.group(2),
                TypedText.required(typed.place(), MAX_ADDRESS_PART));
    }

    /** Dutch chamber of commerce numbers have eight digits and no check digit. */
    private static String chamberNumber(String typed) {
        String digits = TypedText.clean(typed).replaceAll("[ .]", "");
        Operation.require(digits.matches("\\d{8}") && !digits.matches("0+"), "BadChamberNumber");
        return digits;
    }

    private static String iban(String typed) {
        Optional<Iban.Defect> defect = Iban.check(typed);
        Operation.require(!defect.equals(Optional.of(Iban.Defect.OUTSIDE_SEPA)), "ShopIbanOutsideSepa");
        Operation.require(defect.isEmpty(), "ShopIbanMistyped");
        return new Iban(typed).value();
    }
}
