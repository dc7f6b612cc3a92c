package org.tallystick.examples.municipality.demo;

import static org.tallystick.examples.municipality.TownSubject.AGREEMENTS;
import static org.tallystick.examples.municipality.TownSubject.BENEFITS;
import static org.tallystick.examples.municipality.TownSubject.CARE;
import static org.tallystick.examples.municipality.TownSubject.PAPERS;
import static org.tallystick.examples.municipality.TownSubject.POLLS;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TownSubject;
import org.tallystick.examples.municipality.care.CarePart;

/**
 * The made-up organisations of one ledger, each with a node. The first four validate and govern; the others are only members. Each
 * cast has the town, its neighbour and the foundation.
 */
public record Cast(List<CastMember> members) {
    /** The care insurer. */
    public static final String INSURER = "insurer";

    /** How many of the first members validate. */
    static final int VALIDATORS = 4;

    private static final CastMember TOWN = CastMember.plain(MadeUpTown.TOWN, "Kerfstede", MadeUpTown.NEIGHBOUR);
    private static final CastMember TOWN_WITH_BENEFITS = TOWN.with(BENEFITS, Town.OFFICER, MadeUpTown.OFFICERS)
            .withPapers(List.of())
            .withPolls(List.of());
    private static final CastMember AUDITOR = CastMember.plain(MadeUpTown.AUDITOR, "Kerfstede", MadeUpTown.NEIGHBOUR)
            .with(BENEFITS, Town.AUDITOR, List.of(MadeUpTown.AUDITOR_NAME));
    private static final CastMember NEIGHBOUR = CastMember.plain(MadeUpTown.NEIGHBOUR, "Lindewaard", MadeUpTown.TOWN);
    private static final CastMember FOUNDATION =
            CastMember.plain(MadeUpTown.FOUNDATION, "Kraamzorg De Wieg", MadeUpTown.NEIGHBOUR);

    private static final String[] STAFF_OF_TOWN = {"Bea Hoekstra", "Bilal Amrani", "Marit Koning", "Teun Dekker"};
    private static final CastMember TRADING_NEIGHBOUR =
            NEIGHBOUR.withAgreements("Lotte Verbeek", "Luuk Sanders", "Mehmet Kaya", "Tess Brouwer");
    private static final CastMember CARE_ORGANISATION = FOUNDATION
            .withAgreements("Wilma Postma", "Wouter Smits", "Mila Jacobs", "Tirza Meijer")
            .withCare("Pien Zwart", "Karin Bos", "Khadija Idrissi", "Vera Mulder", "Petra Hendriks");
    private static final CastMember CARE_INSURER = CastMember.plain(
                    INSURER, "Zorgverzekeraar Eendracht", MadeUpTown.NEIGHBOUR)
            .withAgreements("Eva Scholten", "Erik Timmer", "Maud Peeters", "Thijs Kramer")
            .payingForCare();

    /** The town with its benefits, papers and polls, and its auditor. The other two run plain nodes. */
    public static final Cast BENEFITS_ONLY = new Cast(List.of(TOWN_WITH_BENEFITS, NEIGHBOUR, FOUNDATION, AUDITOR));

    /** Two municipalities, a care organisation and an insurer, without benefits. */
    public static final Cast SMALL_REGION =
            new Cast(List.of(TOWN.withAgreements(STAFF_OF_TOWN), TRADING_NEIGHBOUR, CARE_ORGANISATION, CARE_INSURER));

    /** Both of those in one. */
    public static final Cast ALL_SUBJECTS = new Cast(List.of(
            TOWN_WITH_BENEFITS.withAgreements(STAFF_OF_TOWN),
            TRADING_NEIGHBOUR,
            CARE_ORGANISATION,
            AUDITOR,
            CARE_INSURER));

    /** A made-up member of staff, with one role. */
    public record Employee(String name, String role) {}

    /**
     * A made-up organisation.
     *
     * @param id its name on the ledger
     * @param name as its pages show it
     * @param secondHolder the organisation that holds the second copy of its dossiers
     * @param subjects none for a plain node
     */
    public record CastMember(
            String id, String name, String secondHolder, Set<TownSubject> subjects, List<Employee> staff) {
        /** One without the application. */
        public static CastMember plain(String id, String name, String secondHolder) {
            return new CastMember(id, name, secondHolder, Set.of(), List.of());
        }

        /** The same with agreements, and with the names of two budget holders, a manager and a team lead. */
        public CastMember withAgreements(String... names) {
            return with(AGREEMENTS, Organisation.BUDGET_HOLDER, List.of(names[0], names[1]))
                    .with(AGREEMENTS, Organisation.MANAGER, List.of(names[2]))
                    .with(AGREEMENTS, Organisation.TEAM_LEAD, List.of(names[3]));
        }

        /** The same with the care log, and with the names of a planner, two carers, a midwife and a second planner. */
        public CastMember withCare(String... names) {
            return with(CARE, CarePart.OFFICE, List.of(names[0], names[4]))
                    .with(CARE, CarePart.CARER, List.of(names[1], names[2]))
                    .with(CARE, CarePart.MIDWIFE, List.of(names[3]));
        }

        /** The same with papers, and with the names of officers that it does not have yet. */
        public CastMember withPapers(List<String> officers) {
            return with(PAPERS, Town.OFFICER, officers);
        }

        /** The same with polls, and with the names of officers that it does not have yet. */
        public CastMember withPolls(List<String> officers) {
            return with(POLLS, Town.OFFICER, officers);
        }

        /** The same as one who pays for care, which takes no further staff. */
        public CastMember payingForCare() {
            return with(CARE, CarePart.OFFICE, List.of());
        }

        private CastMember with(TownSubject subject, String role, List<String> names) {
            Stream<Employee> added = names.stream().map(person -> new Employee(person, role));
            return new CastMember(
                    id,
                    name,
                    secondHolder,
                    Set.copyOf(
                            Stream.concat(subjects.stream(), Stream.of(subject)).toList()),
                    Stream.concat(staff.stream(), added).toList());
        }

        /** The names of its staff with a role. */
        public List<String> namesOf(String role) {
            return staff.stream()
                    .filter(person -> person.role().equals(role))
                    .map(Employee::name)
                    .toList();
        }

        /** Whether its node runs the application. */
        public boolean hasApplication() {
            return !subjects.isEmpty();
        }
    }

    /** Copies the list. */
    public Cast {
        members = List.copyOf(members);
    }

    /** The same with further members. */
    public Cast and(CastMember... more) {
        return new Cast(Stream.concat(members.stream(), Stream.of(more)).toList());
    }

    /** The names on the ledger, in the order of the nodes. */
    public List<String> ids() {
        return members.stream().map(CastMember::id).toList();
    }

    /** The member with a name on the ledger. */
    public CastMember member(String id) {
        return members.get(ids().indexOf(id));
    }

    /** The members with agreements. */
    public List<CastMember> parties() {
        return members.stream()
                .filter(member -> member.subjects().contains(AGREEMENTS))
                .toList();
    }

    /** Whether the validators are trustees and relays for the polls of a member. */
    boolean hasPolls() {
        return members.stream().anyMatch(member -> member.subjects().contains(POLLS));
    }

    /** The organisations that run the application. */
    List<String> withApplication() {
        return members.stream()
                .filter(CastMember::hasApplication)
                .map(CastMember::id)
                .toList();
    }

    /** In the order in which they vote, so that the other three decide without the town. */
    List<String> governors() {
        return List.of(MadeUpTown.FOUNDATION, MadeUpTown.NEIGHBOUR, ids().get(VALIDATORS - 1), MadeUpTown.TOWN);
    }

    /** The organisations of which one holds dossiers. */
    List<String> heldBy(String holder) {
        return holder.equals(MadeUpTown.AUDITOR)
                ? List.of(MadeUpTown.TOWN)
                : withApplication().stream()
                        .filter(id -> member(id).secondHolder().equals(holder))
                        .toList();
    }
}
