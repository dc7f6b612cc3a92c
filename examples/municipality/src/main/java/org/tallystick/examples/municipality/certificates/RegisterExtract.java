package org.tallystick.examples.municipality.certificates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.application.Operation;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.examples.municipality.register.RegisteredAddress;
import org.tallystick.examples.municipality.register.RegisteredPerson;
import org.tallystick.officefiles.lists.CellValues;

/**
 * What the population register says about a person, for the fields of one certificate kind.
 *
 * @param values by field name; a field without a source or without a known value has no entry
 */
record RegisterExtract(Kind kind, RegisteredPerson person, Map<String, String> values) {
    /** Looks up a person, asking only for what the kind needs and for the further fields. */
    static RegisterExtract of(PopulationRegister register, Kind kind, String typedBsn, PersonField... more) {
        String bsn = checkedBsn(typedBsn);
        List<RegisterSource> sources = kind.definition().fields().stream()
                .flatMap(field -> RegisterSource.of(field).stream())
                .toList();
        List<PersonField> fields = new ArrayList<>(List.of(more));
        fields.add(PersonField.MUNICIPALITY);
        sources.forEach(source -> fields.add(source.personField()));
        RegisteredPerson person = register.person(bsn, fields.toArray(PersonField[]::new))
                .orElseThrow(() -> Operation.rejection("CertifiedPersonUnknown"));
        Map<String, String> values = new HashMap<>();
        sources.forEach(source -> source.valueOf(person).ifPresent(value -> values.put(source.fieldName(), value)));
        return new RegisterExtract(kind, person, values);
    }

    /** Returns the nine digits of a BSN, or rejects the operation. */
    static String checkedBsn(String typed) {
        return CellValues.bsn(typed).orElseThrow(() -> Operation.rejection("BadCertifiedBsn"));
    }

    /** Rejects the operation unless the register alone supports the certificate. */
    RegisterExtract requireConclusive() {
        Operation.require(person.isResident(), "CertifiedPersonNotResident");
        Operation.require(!person.isUnderInvestigation(), "CertifiedValueInvestigated");
        boolean isComplete = kind.definition().fields().stream()
                .allMatch(field -> field.age().isPresent() || values.containsKey(field.name()));
        Operation.require(isComplete, "CertifiedValueMissing");
        return this;
    }

    /** Rejects the operation unless one officer may see and certify these values. */
    RegisterExtract requireRoutine() {
        Operation.require(!person.isSecret(), "CertifiedPersonSecret");
        return requireConclusive();
    }

    /** Returns a copy for an order, which its preparer can read. It omits the address of a person with a secrecy flag. */
    RegisterExtract forOfficers() {
        Map<String, String> visible = new HashMap<>(values);
        if (person.isSecret()) {
            visible.remove(RegisterSource.ADDRESS.fieldName());
        }
        return new RegisterExtract(kind, person, visible);
    }

    /** Returns the lines for an envelope. Needs {@link PersonField#ADDRESSEE} and {@link PersonField#ADDRESS}. */
    List<String> recipient() {
        Operation.require(!person.isSecret(), "CertifiedPersonSecret");
        RegisteredAddress address = person.address().orElseThrow(() -> Operation.rejection("NoAddressForCertificate"));
        return List.of(
                person.addressee().orElse(""),
                address.street() + " " + address.number(),
                address.postcode() + " " + address.place());
    }

    @Override
    public String toString() {
        return "an extract for kind " + kind.number();
    }
}
