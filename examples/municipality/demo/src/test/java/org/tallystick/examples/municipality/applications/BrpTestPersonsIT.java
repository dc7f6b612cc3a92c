package org.tallystick.examples.municipality.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.applications.HarnessApplicant.LOW_INCOME;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.SecretAddresses;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplicationForm;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplyForBenefits;
import org.tallystick.examples.municipality.applications.ApplicationOperations.AssessApplication;
import org.tallystick.examples.municipality.applications.ApplicationOperations.AssessmentView;
import org.tallystick.examples.municipality.applications.ApplicationOperations.GrantApplication;
import org.tallystick.examples.municipality.applications.ApplicationOperations.MyProspects;
import org.tallystick.examples.municipality.applications.ApplicationOperations.OfficerFindings;
import org.tallystick.examples.municipality.applications.ApplicationOperations.PersonView;
import org.tallystick.examples.municipality.applications.ApplicationOperations.RegisterFlag;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ShowApplication;
import org.tallystick.examples.municipality.applications.TestPersonOracle.ChildStatus;
import org.tallystick.examples.municipality.demo.BrpTestPersons;
import org.tallystick.examples.municipality.demo.DemoPeople;
import org.tallystick.examples.municipality.demo.FakePopulation;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import tools.jackson.databind.JsonNode;

/** Each of the register's 1,176 public test persons asks for an estimate and applies for the city pass. */
class BrpTestPersonsIT {
    private static final OfficerFindings AS_DECLARED = new OfficerFindings(LOW_INCOME, List.of());

    /** Not a PDF, since rendering one starts a process. */
    private static final Blob PHOTO = Blob.of(Bytes.wrap(photo()));

    private final BrpTestPersons stub = new BrpTestPersons(TestPersonOracle.TODAY);
    private final Map<String, JsonNode> records = stub.records();
    private final List<TestPersonOracle> persons = records.values().stream()
            .map(source -> new TestPersonOracle(source, records))
            .toList();
    private final PopulationRegister register =
            new PopulationRegister(stub, FakePopulation.MUNICIPALITY, /* offersAuthority= */ true);
    private final HarnessTown town = new HarnessTown(unused -> register);
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();

    @Test
    void staffSeeAnAddressUnlessItIsOrMayBeSecret() {
        Set<String> withheld = new SecretAddresses(register).withheldAmong(records.keySet());

        for (TestPersonOracle person : persons) {
            String expected = person.needsSecrecy() ? "secret" : person.hasUnlistableAddress() ? "unlistable" : "shown";
            count(expected);
            check(
                    person,
                    () -> assertThat(withheld.contains(person.bsn()))
                            .as(expected)
                            .isEqualTo(!expected.equals("shown")));
        }

        assertThat(faults).isEmpty();
        assertThat(outcomes).isEqualTo(Map.of("secret", 316, "unlistable", 1, "shown", 859));
        assertThat(register.warnings()).isEmpty();
    }

    @Test
    void anOfficerDecidesWhereAuthorityCannotBeDetermined() {
        Scheme scheme = new HarnessPeople(town).scheme(DemoPeople.CITY_PASS, 100_000_000);
        TestPersonOracle parent = new TestPersonOracle(records.get("999998493"), records);
        Hash id = apply(parent, scheme).orElseThrow();

        town.rejects("AuthorityUndecided", grantOf(id, List.of()));
        grant(parent, id);

        assertThat(town.town().households().byBsn("999970392")).isPresent();
    }

    @Test
    void everybodyIsRejectedForATrueReasonOrIsGrantedThePass() {
        Scheme scheme = new HarnessPeople(town).scheme(DemoPeople.CITY_PASS, 100_000_000);
        Map<String, Hash> applications = new HashMap<>();

        // All apply before the first grant, so that no estimate depends on the order.
        for (TestPersonOracle person : persons) {
            check(person, () -> apply(person, scheme).ifPresent(id -> applications.put(person.bsn(), id)));
        }
        for (TestPersonOracle person : persons) {
            if (applications.containsKey(person.bsn()) && person.refusal().isEmpty()) {
                check(person, () -> grant(person, applications.get(person.bsn())));
            }
        }
        town.runTasks();

        assertThat(faults).isEmpty();
        assertThat(outcomes)
                .as("the number of test persons with each outcome")
                .isEqualTo(Map.of(
                        "ROUTINE", 764,
                        "AUTHORITY_UNKNOWN", 31,
                        "UNDER_INVESTIGATION", 49,
                        "INCOMPLETE_BIRTH_DATE", 10,
                        "BIRTH_DATE_UNKNOWN", 3,
                        "AGE", 5,
                        "TooYoungToApply", 181,
                        "NotAResident", 81,
                        "ApplicantDeceased", 40,
                        "NoRegisteredAddress", 12));
        assertThat(register.warnings()).isEmpty();
    }

    private Optional<Hash> apply(TestPersonOracle person, Scheme scheme) {
        AccountId key = town.signIn(person.bsn());
        MyProspects estimate = new MyProspects(Optional.of(LOW_INCOME));
        if (person.rejection().isPresent()) {
            HarnessTown.assertRejected(person.rejection().get(), () -> town.call(key, estimate));
            count(person.rejection().get());
            return Optional.empty();
        }
        Address address = town.call(key, estimate).address();
        assertThat(address.street()).startsWith(person.street());
        assertThat(address.postcode().replace(" ", "")).isEqualTo(person.postcode());
        assertThat(address.place()).isEqualTo(person.place());

        ApplicationForm form = new ApplicationForm(List.of(scheme), LOW_INCOME, "", "", false, List.of(PHOTO));
        Hash id = town.call(key, new ApplyForBenefits(form));
        AssessmentView assessment = town.officer(new AssessApplication(id, AS_DECLARED));
        assertThat(assessment.persons().stream()
                        .skip(1)
                        .collect(Collectors.toMap(PersonView::bsn, BrpTestPersonsIT::statusOf)))
                .isEqualTo(
                        person.children().stream().collect(Collectors.toMap(TestPersonOracle::bsn, person::statusOf)));
        assertThat(assessment.outcomes().get(0).refusal()).isEqualTo(person.refusal());
        long counting = person.children().stream()
                .map(person::statusOf)
                .filter(Set.of(ChildStatus.COUNTS, ChildStatus.AUTHORITY_UNKNOWN)::contains)
                .count();
        assertThat(assessment.outcomes().stream().skip(1))
                .filteredOn(outcome -> outcome.amount().isPresent())
                .hasSize((int) counting);
        count(person.refusal().map(Enum::name).orElseGet(() -> reviewReason(assessment)));
        return Optional.of(id);
    }

    private void grant(TestPersonOracle person, Hash id) {
        List<String> undetermined = person.children().stream()
                .filter(child -> person.statusOf(child) == ChildStatus.AUTHORITY_UNKNOWN)
                .map(TestPersonOracle::bsn)
                .toList();
        town.carryOut(grantOf(id, undetermined));
        assertThat(town.town().households().byBsn(person.bsn())).isPresent();
    }

    private GrantApplication grantOf(Hash id, List<String> withAuthority) {
        OfficerFindings findings = new OfficerFindings(LOW_INCOME, List.of(), withAuthority, List.of());
        int version = town.officer(new ShowApplication(id)).version();
        return new GrantApplication(id, version, findings, "The court's ruling was shown.");
    }

    private static ChildStatus statusOf(PersonView child) {
        return child.obstacle()
                .map(ground -> ChildStatus.valueOf(ground.name()))
                .orElse(
                        child.flags().contains(RegisterFlag.AUTHORITY_UNKNOWN)
                                ? ChildStatus.AUTHORITY_UNKNOWN
                                : ChildStatus.COUNTS);
    }

    /** Returns the first thing that an officer has to judge besides the income. */
    private static String reviewReason(AssessmentView assessment) {
        List<PersonView> persons = assessment.persons();
        if (persons.stream().skip(1).anyMatch(child -> statusOf(child) == ChildStatus.AUTHORITY_UNKNOWN)) {
            return "AUTHORITY_UNKNOWN";
        }
        return List.of(RegisterFlag.UNDER_INVESTIGATION, RegisterFlag.INCOMPLETE_BIRTH_DATE).stream()
                .filter(flag ->
                        persons.stream().anyMatch(person -> person.flags().contains(flag)))
                .map(RegisterFlag::name)
                .findFirst()
                .orElse("ROUTINE");
    }

    private static byte[] photo() {
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        try {
            ImageIO.write(new BufferedImage(200, 200, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jpeg.toByteArray();
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    /** Collects the failures, so that one run shows all of them. */
    private void check(TestPersonOracle person, Runnable step) {
        try {
            step.run();
        } catch (AssertionError | RuntimeException e) {
            faults.add(person.bsn() + ": " + e);
        }
    }
}
