package org.tallystick.examples.municipality.certificates;

import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.RegisterDate;
import org.tallystick.examples.municipality.register.RegisteredAddress;
import org.tallystick.examples.municipality.register.RegisteredPerson;

/** The values that a certificate takes from the population register. A field names its source: its name is {@link #fieldName}. */
enum RegisterSource {
    NAME(ValueType.TEXT, PersonField.FULL_NAME),
    GIVEN_NAMES(ValueType.TEXT, PersonField.GIVEN_NAMES),
    FAMILY_NAME(ValueType.TEXT, PersonField.FAMILY_NAME),
    BORN(ValueType.DATE, PersonField.BIRTH_DATE),
    BIRTHPLACE(ValueType.TEXT, PersonField.BIRTH_PLACE),
    ADDRESS(ValueType.TEXT, PersonField.ADDRESS),
    REGISTERED_SINCE(ValueType.DATE, PersonField.REGISTERED_SINCE);

    private final ValueType type;
    private final PersonField personField;

    RegisterSource(ValueType type, PersonField personField) {
        this.type = type;
        this.personField = personField;
    }

    /** Returns the source that a field names; empty for a field whose value is typed or derived. */
    static Optional<RegisterSource> of(Field field) {
        return Stream.of(values())
                .filter(source -> source.fieldName().equals(field.name()))
                .findFirst();
    }

    String fieldName() {
        return name().toLowerCase(Locale.ROOT);
    }

    ValueType type() {
        return type;
    }

    PersonField personField() {
        return personField;
    }

    /** Returns empty for an unknown value, an incomplete date, or an address at which the person does not live. */
    Optional<String> valueOf(RegisteredPerson person) {
        return switch (this) {
            case NAME -> person.fullName();
            case GIVEN_NAMES -> person.givenNames();
            case FAMILY_NAME -> person.familyName();
            case BORN -> person.birthDate().flatMap(RegisterDate::exact).map(LocalDate::toString);
            case BIRTHPLACE -> person.birthPlace();
            case ADDRESS -> person.homeAddress().map(RegisteredAddress::line);
            case REGISTERED_SINCE ->
                person.registeredSince().flatMap(RegisterDate::exact).map(LocalDate::toString);
        };
    }
}
