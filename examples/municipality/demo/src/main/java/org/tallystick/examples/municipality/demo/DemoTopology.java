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
 * The topology of a demo network: its organisations, each with a node. The first four are validators and governors; the others
 * are plain members. It always includes the town, its neighbour and the foundation.
 */
public record DemoTopology(List<DemoMember> members) {
    /** The care insurer. */
    public static final String INSURER = "insurer";

    /** The number of validators, which are the first members. */
    static final int VALIDATORS = 4;

    private static final DemoMember TOWN = DemoMember.plain(DemoTown.TOWN, "Kerfstede", DemoTown.NEIGHBOUR);
    private static final DemoMember TOWN_WITH_BENEFITS = TOWN.with(BENEFITS, Town.OFFICER, DemoTown.OFFICERS)
            .withPapers(DemoTown.CERTIFICATE_OFFICERS)
            .withPolls(DemoTown.POLL_OFFICERS);
    private static final DemoMember AUDITOR = DemoMember.plain(DemoTown.AUDITOR, "Kerfstede", DemoTown.NEIGHBOUR)
            .with(BENEFITS, Town.AUDITOR, List.of(DemoTown.AUDITOR_NAME));
    private static final DemoMember NEIGHBOUR = DemoMember.plain(DemoTown.NEIGHBOUR, "Lindewaard", DemoTown.TOWN);
    private static final DemoMember FOUNDATION =
            DemoMember.plain(DemoTown.FOUNDATION, "Kraamzorg De Wieg", DemoTown.NEIGHBOUR);

    private static final String[] STAFF_OF_TOWN = {"Bea Hoekstra", "Bilal Amrani", "Marit Koning", "Teun Dekker"};
    private static final DemoMember TRADING_NEIGHBOUR =
            NEIGHBOUR.withAgreements("Lotte Verbeek", "Luuk Sanders", "Mehmet Kaya", "Tess Brouwer");
    private static final DemoMember CARE_ORGANISATION = FOUNDATION
            .withAgreements("Wilma Postma", "Wouter Smits", "Mila Jacobs", "Tirza Meijer")
            .withCare("Pien Zwart", "Karin Bos", "Khadija Idrissi", "Vera Mulder", "Petra Hendriks");
    private static final DemoMember CARE_INSURER = DemoMember.plain(
                    INSURER, "Zorgverzekeraar Eendracht", DemoTown.NEIGHBOUR)
            .withAgreements("Eva Scholten", "Erik Timmer", "Maud Peeters", "Thijs Kramer")
            .payingForCare();

    /** The town with benefits, certificates and polls, and its auditor. The other two run plain nodes. */
    public static final DemoTopology BENEFITS_ONLY =
            new DemoTopology(List.of(TOWN_WITH_BENEFITS, NEIGHBOUR, FOUNDATION, AUDITOR));

    /** Two municipalities, a care organisation and an insurer, without benefits. */
    public static final DemoTopology SMALL_REGION = new DemoTopology(
            List.of(TOWN.withAgreements(STAFF_OF_TOWN), TRADING_NEIGHBOUR, CARE_ORGANISATION, CARE_INSURER));

    /** Combines the benefits town and the small region. */
    public static final DemoTopology ALL_SUBJECTS = new DemoTopology(List.of(
            TOWN_WITH_BENEFITS.withAgreements(STAFF_OF_TOWN),
            TRADING_NEIGHBOUR,
            CARE_ORGANISATION,
            AUDITOR,
            CARE_INSURER));

    /** A demo employee with one role. */
    public record Employee(String name, String role) {}

    /**
     * A demo organisation.
     *
     * @param id its name on the ledger
     * @param name its display name
     * @param secondCustodian the second custodian of its dossiers
     * @param subjects empty for a plain node
     */
    public record DemoMember(
            String id, String name, String secondCustodian, Set<TownSubject> subjects, List<Employee> staff) {
        /** Creates a member without the application. */
        public static DemoMember plain(String id, String name, String secondCustodian) {
            return new DemoMember(id, name, secondCustodian, Set.of(), List.of());
        }

        /** Returns a copy with agreements, given the names of two budget holders, a manager and a team lead. */
        public DemoMember withAgreements(String... names) {
            return with(AGREEMENTS, Organisation.BUDGET_HOLDER, List.of(names[0], names[1]))
                    .with(AGREEMENTS, Organisation.MANAGER, List.of(names[2]))
                    .with(AGREEMENTS, Organisation.TEAM_LEAD, List.of(names[3]));
        }

        /** Returns a copy with the care log, given the names of a planner, two carers, a midwife and a second planner. */
        public DemoMember withCare(String... names) {
            return with(CARE, CarePart.OFFICE, List.of(names[0], names[4]))
                    .with(CARE, CarePart.CARER, List.of(names[1], names[2]))
                    .with(CARE, CarePart.MIDWIFE, List.of(names[3]));
        }

        /** Returns a copy with certificates and the notary, adding the given officers. */
        public DemoMember withPapers(List<String> officers) {
            return with(PAPERS, Town.CERTIFICATE_OFFICER, officers);
        }

        /** Returns a copy with polls, adding the given officers. */
        public DemoMember withPolls(List<String> officers) {
            return with(POLLS, Town.POLL_OFFICER, officers);
        }

        /** Returns a copy that pays for care, which needs no extra staff. */
        public DemoMember payingForCare() {
            return with(CARE, CarePart.OFFICE, List.of());
        }

        private DemoMember with(TownSubject subject, String role, List<String> names) {
            Stream<Employee> added = names.stream().map(person -> new Employee(person, role));
            return new DemoMember(
                    id,
                    name,
                    secondCustodian,
                    Set.copyOf(
                            Stream.concat(subjects.stream(), Stream.of(subject)).toList()),
                    Stream.concat(staff.stream(), added).toList());
        }

        /** Returns the names of the staff with the given role. */
        public List<String> namesOf(String role) {
            return staff.stream()
                    .filter(person -> person.role().equals(role))
                    .map(Employee::name)
                    .toList();
        }

        /** Returns its name among the organisations. The auditor's {@link #name} is that of the town that it audits. */
        public String displayName() {
            return id.equals(DemoTown.AUDITOR) ? "Rekenkamer " + name : name;
        }

        /** Whether its node runs the application. */
        public boolean hasApplication() {
            return !subjects.isEmpty();
        }
    }

    /** Copies the list. */
    public DemoTopology {
        members = List.copyOf(members);
    }

    /** Returns a copy with additional members. */
    public DemoTopology and(DemoMember... more) {
        return new DemoTopology(Stream.concat(members.stream(), Stream.of(more)).toList());
    }

    /** Returns the members' ledger names, in node order. */
    public List<String> ids() {
        return members.stream().map(DemoMember::id).toList();
    }

    /** Looks up a member by ledger name. */
    public DemoMember member(String id) {
        return members.get(ids().indexOf(id));
    }

    /** The members with agreements. */
    public List<DemoMember> parties() {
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
                .filter(DemoMember::hasApplication)
                .map(DemoMember::id)
                .toList();
    }

    /** Returns the governors in voting order, with the town last so that the other three can decide without it. */
    List<String> governors() {
        return List.of(DemoTown.FOUNDATION, DemoTown.NEIGHBOUR, ids().get(VALIDATORS - 1), DemoTown.TOWN);
    }

    /** Returns the organisations whose dossiers a custodian stores. */
    List<String> storedBy(String custodian) {
        return custodian.equals(DemoTown.AUDITOR)
                ? List.of(DemoTown.TOWN)
                : withApplication().stream()
                        .filter(id -> member(id).secondCustodian().equals(custodian))
                        .toList();
    }
}
