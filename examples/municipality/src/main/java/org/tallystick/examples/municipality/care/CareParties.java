package org.tallystick.examples.municipality.care;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Staff;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.ProfileOf;
import org.tallystick.contracts.agreement.TermsRecords.ProfileRow;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareOperations.CareOptions;
import org.tallystick.examples.municipality.care.CareOperations.CareParty;
import org.tallystick.model.Hash;

/** Looks up insurers, other care organisations and this organisation's staff on the ledger. */
record CareParties(Kit kit) {
    private static final String CARE_AGREEMENTS = """
            select distinct agreement from ledger_agreement_versions
            where terms_min_cases > 0 and state = 'SIGNED' and terms_%s = ? order by agreement""";
    private static final String PERSONS = """
            select distinct e.person from ledger_approvals_enrolments e join (
              select holder_account as account from ledger_access_granted_events where holder_scope = ? and holder_role = ?
              union select h.account from ledger_access_holders h where h.scope = ? and h.role = ?
            ) g on g.account = e.account where e.scope = ?""";

    /** Returns the signed care agreements with this organisation as supplier, latest end date first. */
    List<Hash> ownAgreements() {
        return agreementsOf("supplier_name", kit.organisation()).stream()
                .filter(id -> rowOf(id).supplier().name().equals(kit.organisation()))
                .sorted(Comparator.comparing((Hash id) -> rowOf(id).lastDay()).reversed())
                .toList();
    }

    private AgreementRow rowOf(Hash agreement) {
        return kit.query(new AgreementOf(agreement)).orElseThrow();
    }

    private List<Hash> agreementsOf(String column, String party) {
        return kit.lists().select(CARE_AGREEMENTS.formatted(column), row -> Hash.fromHex(row.getString(1)), party);
    }

    /** An agreement stays on the ledger when a party is removed, but that party no longer accepts cases or bills. */
    private Stream<AgreementRow> notEnded(List<Hash> agreements) {
        LocalDate today = Town.day(kit.now());
        return agreements.stream()
                .map(this::rowOf)
                .filter(row -> !row.lastDay().isBefore(today) && isMember(row.client()) && isMember(row.supplier()));
    }

    private boolean isMember(Party party) {
        return !kit.ledger().genesis().lists(MembersContract.ID)
                || kit.query(new MembersContract.AllMembers())
                        .find(party.host())
                        .isPresent();
    }

    List<CareParty> insurers() {
        return named(notEnded(ownAgreements()).map(AgreementRow::client));
    }

    void requireInsurer(String insurer) {
        Operation.require(insurers().stream().anyMatch(known -> known.id().equals(insurer)), "NoCareAgreement");
    }

    /** Returns the other members that provide care for an insurer. */
    List<CareParty> colleaguesAt(String insurer) {
        return named(notEnded(agreementsOf("client_name", insurer))
                .filter(row -> row.client().name().equals(insurer))
                .map(AgreementRow::supplier)
                .filter(party -> !party.isOutside() && !party.name().equals(kit.organisation())));
    }

    void requireColleague(String other, String insurer) {
        Operation.require(
                colleaguesAt(insurer).stream().anyMatch(known -> known.id().equals(other)), "NoCareAgreement");
    }

    private List<CareParty> named(Stream<Party> parties) {
        return parties.map(Party::name).distinct().map(this::named).toList();
    }

    CareParty named(String member) {
        Party party = new Party(member);
        String name = kit.query(new PartyOf(party))
                .flatMap(row -> kit.query(new ProfileOf(party, row.version())))
                .flatMap(ProfileRow::particulars)
                .map(Particulars::name)
                .orElse(member);
        return new CareParty(member, name);
    }

    CareOptions options() {
        List<CareParty> insurers = insurers();
        List<CareParty> colleagues = insurers.stream()
                .flatMap(insurer -> colleaguesAt(insurer.id()).stream())
                .distinct()
                .toList();
        return new CareOptions(insurers, colleagues, staffWith(CarePart.CARER), staffWith(CarePart.MIDWIFE));
    }

    /** Roles last for one session, so this returns everyone who has ever had the role. */
    private List<Hash> personsWith(String role) {
        String scope = kit.organisation();
        return kit.lists().select(PERSONS, row -> Hash.fromHex(row.getString(1)), scope, role, scope, role, scope);
    }

    private List<Staff> staffWith(String role) {
        return personsWith(role).stream()
                .map(this::staff)
                .sorted(Comparator.comparing(Staff::name))
                .toList();
    }

    void requireStaff(CareTeam team) {
        Operation.require(
                personsWith(CarePart.CARER).containsAll(team.carers())
                        && team.midwife().stream().allMatch(personsWith(CarePart.MIDWIFE)::contains),
                "NotCareStaff");
    }

    Staff staff(Hash person) {
        Optional<Version<Staff.StaffName>> known = kit.dossiers().find(person, Staff.StaffName.class);
        return new Staff(person, known.map(version -> version.value().name()).orElse(""));
    }
}
