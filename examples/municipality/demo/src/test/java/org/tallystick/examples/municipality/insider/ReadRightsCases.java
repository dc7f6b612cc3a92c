package org.tallystick.examples.municipality.insider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.demo.DemoTown.AUDITOR;
import static org.tallystick.examples.municipality.demo.DemoTown.FOUNDATION;
import static org.tallystick.examples.municipality.demo.DemoTown.NEIGHBOUR;
import static org.tallystick.examples.municipality.demo.DemoTown.TOWN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.StatusOf;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.KitOperations.AccountNames;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.OrderCalls;
import org.tallystick.application.KitOperations.OrderStanding;
import org.tallystick.application.KitOperations.ShowChange;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.Orders.Standing;
import org.tallystick.application.signin.DemoResidentBroker;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Complaint.Topic;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyHistory;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnPayment;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakePerson;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyForm;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberForm;
import org.tallystick.examples.municipality.families.FamilyOperations.NewFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;
import org.tallystick.examples.municipality.families.FamilyOperations.PreparedFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ShowFamily;
import org.tallystick.examples.municipality.insider.AccessSurvey.SamplePayment;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ChangeFamilyAccount;
import org.tallystick.examples.municipality.requests.RequestOperations.Complain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Staff, residents and shops who try to read what is not theirs. A mother has paid in a shop; the father lives elsewhere. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReadRightsCases {
    private static final Path DOCUMENT = Path.of("../docs/who-can-do-what.md");
    private static final String PAYMENTS = "/v1/contracts/entitlement/rows/Booked";

    private DemoTown town;
    private Hash household;
    private Phone mother;
    private Phone father;
    private AccountId right;
    private Signer shopKey;
    private PaymentId paid;
    private SamplePayment payment;

    /** A row of the table: a key at a gateway. */
    private record Visit(String who, String organisation, Signer key) {}

    @BeforeAll
    void theMotherPays() {
        town = InsiderTown.get();
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Leesrechten"));
        String bsn = FamiliesDesk.randomBsn();
        FamilyForm form = new FamilyForm(
                "A" + bsn,
                "Dorpsstraat 1, 9999 AB Kerfstede",
                100,
                List.of(
                        new ParentForm("M. Aal", "", false),
                        new ParentForm("V. Bos", "Kade 7, 9999 CD Kerfstede", false)),
                List.of(new MemberForm(
                        Optional.empty(), bsn, "Sam Aal", town.today().minusYears(8), Optional.empty())));
        household = town.carryOut(new NewFamily(form, "NL91ABNA0417164300", List.of(scheme)))
                .id();
        Postroom.print(town, household);
        Household filed = FamiliesDesk.household(town, household);
        right = filed.members().get(0).rightIn(scheme);
        mother = Phone.activate(
                town, Postroom.codeOf(town, filed.parents().get(0).letter()));
        father = Phone.activate(
                town, Postroom.codeOf(town, filed.parents().get(1).letter()));
        shopKey = Shopkeepers.admitted(town, Trade.TOYS, scheme);
        Till till = new Till(town, shopKey, Trade.TOYS);
        paid = till.pay(new PayingPhone(town, mother.keyOf(right)), scheme, Quantity.cents(1_250))
                .payment();
        mother.client().call(new MyHistory(0)); // waits for the projection
        String booked = PAYMENTS + "?where=value.payee:eq:" + till.client().account();
        String rows = new GatewayProbe(town, TOWN, staffKey(TOWN, Town.OFFICER))
                .get(booked)
                .body()
                .toUtf8();
        JsonNode row = new JsonMapper().readTree(rows).path("rows").path(0);
        assertThat(row.isObject()).as(rows).isTrue();
        payment = new SamplePayment(
                Hash.fromHex(row.get("transaction").asString()),
                Long.parseLong(row.get("height").asString()),
                till.client().account());
    }

    /** Signs in the first staff member with a role, and returns the session key. */
    private Signer staffKey(String organisation, String role) {
        DemoOrganisation employer = town.organisation(organisation);
        employer.staff(role, 0);
        return town.key("staff " + employer.member().namesOf(role).get(0));
    }

    @Test
    void aMaternityCarerReadsNoPaymentAtHerOwnGatewayOrAtTheTowns() {
        Signer carer = staffKey(FOUNDATION, CarePart.CARER);
        town.catchUp();
        GatewayProbe atWork = new GatewayProbe(town, FOUNDATION, carer);

        assertThat(atWork.get("/v1/blocks/" + payment.height()).body().toUtf8())
                .contains("\"hidden\":")
                .doesNotContain("entitlement");
        for (GatewayProbe probe : List.of(atWork, new GatewayProbe(town, TOWN, carer))) {
            assertThat(List.of(
                            PAYMENTS,
                            "/v1/contracts/entitlement/rows/payments",
                            "/v1/transactions/" + payment.transaction().toHex(),
                            "/v1/proofs/receipts/" + payment.transaction().toHex()))
                    .allMatch(path -> probe.get(path).status() == 403);
        }
    }

    @Test
    void theRoutesForPrivateDataServeNoDossier() {
        VersionId current = new VersionId(new DossierId(TOWN, household), 0);
        String id = town.query(new StatusOf(current))
                .orElseThrow()
                .stored()
                .commitment()
                .toHex();
        for (Signer key : List.of(staffKey(TOWN, Town.OFFICER), father.keyOf(right), shopKey)) {
            GatewayProbe probe = new GatewayProbe(town, TOWN, key);
            assertThat(List.of(
                            "/v1/private-data/" + id,
                            "/v1/private-data/" + id + "/content",
                            "/v1/encoded/attachments/" + id))
                    .allSatisfy(path ->
                            assertThat(probe.get(path).status()).as(path).isEqualTo(403));
        }
    }

    @Test
    void neitherAnOrderNorTheJournalShowsASecretAddress() {
        FakePerson child = town.population()
                .add("Sam Schuil", town.today().minusYears(8))
                .livesAt("Schuilweg", 5, "9999 GH")
                .secret();
        FamilyForm form = new FamilyForm(
                "S" + child.bsn(),
                "Schuilweg 5, 9999 GH Kerfstede",
                100,
                List.of(new ParentForm("G. Schuil", "", false)),
                List.of(new MemberForm(
                        Optional.empty(),
                        child.bsn(),
                        "Sam Schuil",
                        town.today().minusYears(8),
                        Optional.empty())));
        PreparedFamily family = town.officer(0).call(new NewFamily(form, "", List.of()));

        assertThat(List.of(
                        town.officer(1).call(ShowSteps.of(family.order().draftOrder(), 0)),
                        town.officer(1).call(new ShowChange(family.id(), 1))))
                .allSatisfy(shown ->
                        assertThat(shown.toString()).contains("Sam Schuil").doesNotContain("Schuilweg", "9999 GH"));
        assertThat(town.officer(0)
                        .call(ListJournal.first(Optional.of(family.id())))
                        .entries())
                .anyMatch(entry -> entry.operation().equals("ShowChange"));
        assertThat(town.pollOfficer(0)
                        .call(ListJournal.first(Optional.of(family.id())))
                        .entries())
                .isEmpty();
    }

    @Test
    void officersOfOtherSubjectsNeitherSeeNorDecideABenefitOrder() {
        Hash order = town.officer(0)
                .prepare(new ChangeFamilyAccount(
                        household,
                        town.officer(0)
                                .call(new ShowFamily(household))
                                .claimants()
                                .get(0)
                                .person(),
                        "M. Aal",
                        Shopkeepers.iban("5550001234")));

        for (ApplicationClient other : List.of(town.pollOfficer(0), town.certificateOfficer(0))) {
            HarnessTown.assertRejected("NotAllowed", () -> other.call(new ShowFamily(household)));
            HarnessTown.assertRejected("NotAllowed", () -> other.call(new ShowChange(household, 1)));
            HarnessTown.assertRejected("NotFound", () -> other.call(new ShowOrder(order)));
            HarnessTown.assertRejected("NotFound", () -> other.call(new OrderCalls(order, 0)));
            HarnessTown.assertRejected("NotFound", () -> other.call(new ShowChange(order, 1)));
            HarnessTown.assertRejected("NotFound", () -> other.approve(order));
            assertThatThrownBy(() -> other.reject(order)).hasMessageMatching("NotFound|MissingRole");
            assertThat(other.call(ListOrders.first(false)).orders())
                    .noneMatch(summary -> summary.office().role().equals(Town.OFFICER));
            assertThat(other.call(ListJournal.first(Optional.empty())).entries())
                    .noneMatch(entry -> entry.order().equals(Optional.of(order)));
            assertThat(other.call(new AccountNames(List.of(payment.shop())))).isEmpty();
        }
        assertThat(town.officer(1).call(ListJournal.first(Optional.empty())).entries())
                .anyMatch(entry -> entry.order().equals(Optional.of(order)));
        assertThat(town.officer(1).call(new OrderStanding(order)).state()).isEqualTo(Standing.PREPARED);
        town.officer(1).reject(order);
    }

    @Test
    void aParentAtAnotherAddressSeesOnlyTheBalance() {
        assertThat(mother.client().call(new MyHistory(0)).payments())
                .extracting(OwnPayment::id)
                .containsExactly(paid);

        assertThat(father.client().call(new MyHistory(0)).payments()).isEmpty();
        assertThat(father.family().rights().get(0).left()).isEqualTo(Quantity.cents(28_750));
        Complain complaint = new Complain(Topic.PAYMENT, Optional.of(paid.source()), Optional.of(paid.number()), "");
        HarnessTown.assertRejected("NotFound", () -> father.client().call(complaint));
        GatewayProbe withOwnKey = new GatewayProbe(town, TOWN, father.keyOf(right));
        // A shop's sequence number would show which shop made a sale when the balance fell.
        assertThat(List.of(PAYMENTS, "/v1/accounts/" + payment.shop() + "/lanes/0"))
                .allMatch(path -> withOwnKey.get(path).status() == 403);
    }

    @Test
    void theDocumentedTableIsWhatTheGatewaysAllow() throws IOException {
        List<Visit> visits = visits();
        town.catchUp();
        Map<String, AccessSurvey> surveys = new HashMap<>();
        List<String> derived = new ArrayList<>();
        SoftAssertions softly = new SoftAssertions();
        for (Visit visit : visits) {
            softly.check(() -> {
                AccessSurvey survey =
                        surveys.computeIfAbsent(visit.organisation(), id -> new AccessSurvey(town, id, payment));
                GatewayProbe key = new GatewayProbe(town, visit.organisation(), visit.key());
                List<String> cells = survey.cellsOf(key);
                assertThat(survey.showsOwnLookups(key))
                        .as(visit.who())
                        .isEqualTo(visit.who().equals("signed-in resident"));
                derived.add("| " + visit.who() + " | " + String.join(" | ", cells) + " |");
            });
        }

        surveys.values().forEach(survey -> softly.check(survey::checkClassified));
        List<String> documented = Files.readAllLines(DOCUMENT).stream()
                .dropWhile(line -> !line.startsWith("| who | operations"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        softly.assertThat(String.join("\n", derived)).isEqualTo(String.join("\n", documented));
        softly.assertAll();
    }

    private List<Visit> visits() {
        Signer resident = town.key("resident who surveys");
        DemoResidentBroker.signIn(town.client(resident), FamiliesDesk.randomBsn());
        Signer supplier = town.key("supplier who surveys");
        SupplierDesk.admitted(town.organisation(TOWN), supplier, SupplierDesk.particulars("Hoveniers De Els"));
        return List.of(
                staff("benefits officer", TOWN, Town.OFFICER),
                staff("certificate officer", TOWN, Town.CERTIFICATE_OFFICER),
                staff("poll officer", TOWN, Town.POLL_OFFICER),
                staff("budget holder", TOWN, Organisation.BUDGET_HOLDER),
                staff("manager", TOWN, Organisation.MANAGER),
                staff("team lead", TOWN, Organisation.TEAM_LEAD),
                staff("care office", FOUNDATION, CarePart.OFFICE),
                staff("carer", FOUNDATION, CarePart.CARER),
                staff("midwife", FOUNDATION, CarePart.MIDWIFE),
                staff("auditor", AUDITOR, Town.AUDITOR),
                new Visit("carer, at the town", TOWN, staffKey(FOUNDATION, CarePart.CARER)),
                new Visit("benefits officer, at the neighbour", NEIGHBOUR, staffKey(TOWN, Town.OFFICER)),
                new Visit("parent's phone", TOWN, father.keyOf(right)),
                new Visit("signed-in resident", TOWN, resident),
                new Visit("shop", TOWN, shopKey),
                new Visit("outside supplier", TOWN, supplier),
                new Visit("any other key", TOWN, town.key("visitor without a role")),
                new Visit("governor", TOWN, town.governorKey(NEIGHBOUR)));
    }

    private Visit staff(String who, String organisation, String role) {
        return new Visit(who, organisation, staffKey(organisation, role));
    }
}
