package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.contract.ContractRevert;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.DefineCertificateKind;

/** Prepares the orders that define a kind of certificate. */
final class KindOrders {
    private final Organisation organisation;
    private final OrderKind defining;

    KindOrders(Organisation organisation) {
        this.organisation = organisation;
        this.defining =
                OrderKind.of("define-certificate", Town.CERTIFICATE_OFFICER).notes(this::notes);
    }

    OrderKind kind() {
        return defining;
    }

    List<CertificateKind> list() {
        TownCatalogue catalogue = TownCatalogue.of(organisation.kit());
        return catalogue.kinds().stream().map(catalogue::viewOf).toList();
    }

    Draft define(DefineCertificateKind operation, WriteRequest request) {
        int max = CertificateOperations.MAX_DAYS;
        Operation.require(operation.days() >= 1 && operation.days() <= max, "BadValidity", "max", max);
        Wording town = new Wording(organisation.name(), organisation.name());
        Definition definition = new Definition(
                organisation.id(),
                operation.name(),
                town,
                operation.title(),
                operation.fields(),
                Duration.ofDays(operation.days()));
        try {
            Certificates.checkForm(definition);
        } catch (ContractRevert e) {
            throw Operation.rejection("FlawedKind");
        }
        boolean fitsSources = operation.fields().stream()
                .allMatch(field -> RegisterSource.of(field)
                        .filter(source -> source.type() != field.type())
                        .isEmpty());
        Operation.require(fitsSources, "FlawedKind");
        Optional<Kind> present = TownCatalogue.of(organisation.kit()).latest(operation.name());
        Operation.require(!present.map(Kind::definition).equals(Optional.of(definition)), "NothingToDo");
        return request.prepare(defining, Step.of(new Define(definition)));
    }

    private List<Note> notes(Content order) {
        List<Note> notes = new ArrayList<>();
        for (Define call : order.calls(Define.class)) {
            Definition definition = call.definition();
            notes.add(Note.warning("certificates.isPublic"));
            if (definition.fields().stream().noneMatch(Field::identifies)) {
                notes.add(Note.warning("certificates.namesNoSubject"));
            }
            if (!definition.issuerName().equals(new Wording(organisation.name(), organisation.name()))) {
                notes.add(Note.warning("certificates.otherIssuerName"));
            }
        }
        return notes;
    }
}
