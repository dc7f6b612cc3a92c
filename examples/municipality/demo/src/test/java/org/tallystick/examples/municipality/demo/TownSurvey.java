package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Operation;
import org.tallystick.contract.Blob;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListedAgreement;
import org.tallystick.examples.municipality.audit.AuditOperations.ShowBooks;
import org.tallystick.examples.municipality.care.CareOperations.ListCareCases;
import org.tallystick.examples.municipality.certificates.CertificateOperations.FindCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ShowCertificate;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyHistory;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyView;
import org.tallystick.examples.municipality.families.FamilyOperations.RightHistory;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ListPeriods;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ShowPeriod;
import org.tallystick.examples.municipality.requests.RequestOperations.ShowBill;
import org.tallystick.examples.municipality.requests.RequestOperations.ShowInbox;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;

/** What the staff of all organisations read about the demo data, as text that two releases can compare. */
final class TownSurvey {
    private static final int FAMILIES = 4;

    private final DemoTown town;
    private final Map<String, String> answers = new TreeMap<>();

    private TownSurvey(DemoTown town) {
        this.town = town;
    }

    /** Returns the answers by question. */
    static Map<String, String> of(DemoTown town) {
        town.catchUp();
        TownSurvey survey = new TownSurvey(town);
        survey.benefits();
        survey.certificates();
        town.topology().parties().forEach(party -> survey.agreements(town.organisation(party.id())));
        survey.read(town.organisation(DemoTown.FOUNDATION).staff("care-office", 0), new ListCareCases(""));
        return survey.answers;
    }

    private void benefits() {
        ApplicationClient officer = town.officer(0);
        officer.call(new ListSchemes()).forEach(listed -> {
            answers.put(text(listed.scheme()), text(listed));
            read(town.auditor(), new ShowBooks(listed.scheme()));
        });
        for (int number = 0; number < FAMILIES; number++) {
            String clientNumber = DemoPeople.withParent(number, town.today()).number();
            FamilyView family = FamiliesDesk.family(town, clientNumber);
            answers.put("family " + clientNumber, text(family));
            read(officer, new FamilyHistory(family.id()));
            family.members().stream()
                    .flatMap(member -> member.rights().stream())
                    .forEach(right -> read(officer, new RightHistory(right.id(), 0)));
        }
        read(officer, new ShowInbox()).claims().forEach(claim -> read(officer, new ShowBill(claim.id())));
        read(officer, new ListPeriods(Optional.empty())).forEach(row -> read(officer, new ShowPeriod(row.period())));
        officer.call(ListOrders.first(true)).orders().forEach(order -> read(officer, new ShowOrder(order.order())));
    }

    private void certificates() {
        ApplicationClient officer = town.certificateOfficer(0);
        read(officer, new FindCertificates("")).forEach(line -> read(officer, new ShowCertificate(line.id())));
    }

    private void agreements(DemoOrganisation party) {
        for (ListedAgreement agreement : party.budgetHolder(0).call(new ListAgreements())) {
            answers.put(party.id() + " agreement " + agreement.id(), text(agreement));
        }
        InvoiceDesk desk = new InvoiceDesk(party);
        desk.all()
                .forEach(invoice -> answers.put(
                        party.id() + " " + text(invoice.id()),
                        new String(desk.xml(invoice.id()), StandardCharsets.UTF_8)));
    }

    private <R> R read(ApplicationClient reader, Operation.Read<R> question) {
        R answer = reader.call(question);
        answers.put(text(question), text(answer));
        return answer;
    }

    /** Unlike {@code toString}, this shows personal data, and the digest of a file. */
    private static String text(Object value) {
        try {
            if (value instanceof Blob blob) {
                try (InputStream content = blob.open()) {
                    return Sha256.hash(content.readAllBytes()).toHex();
                }
            } else if (value instanceof Optional<?> optional) {
                return optional.map(TownSurvey::text).orElse("none");
            } else if (value instanceof Collection<?> items) {
                return items.stream().map(TownSurvey::text).toList().toString();
            } else if (value instanceof Map<?, ?> map) {
                return text(map.entrySet().stream()
                        .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                        .sorted()
                        .toList());
            } else if (value instanceof Record) {
                StringJoiner fields = new StringJoiner(", ", value.getClass().getSimpleName() + "(", ")");
                for (RecordComponent field : value.getClass().getRecordComponents()) {
                    fields.add(field.getName() + "=" + text(field.getAccessor().invoke(value)));
                }
                return fields.toString();
            }
            return String.valueOf(value);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
