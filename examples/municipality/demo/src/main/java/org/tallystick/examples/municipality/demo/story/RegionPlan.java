package org.tallystick.examples.municipality.demo.story;

import java.time.Month;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTopology.DemoMember;
import org.tallystick.examples.municipality.demo.DemoTown;

/**
 * The size of a year of agreements. Every plan has November to January, in which the things that go wrong happen.
 *
 * @param inProcesses the organisations whose nodes have a process of their own, so that they can be killed
 * @param agreements at least 9
 * @param disputes how many statements a client disputes; half of them are corrected
 * @param careWeeks of each month, from 3 to 6
 * @param minStatements below which the run fails, as below {@code minInvoices}
 */
public record RegionPlan(
        DemoTopology topology,
        Set<String> inProcesses,
        Month firstMonth,
        int months,
        int agreements,
        int workers,
        int disputes,
        int careWeeks,
        int minStatements,
        int minInvoices) {
    private static final String THIRD_TOWN = "harbour";
    private static final String JOINT_SERVICE = "joint-service";
    private static final String SECOND_CARE = "stork";

    /** Three municipalities, their joint service, two care organisations and an insurer, from July to June. */
    public static final RegionPlan FULL = new RegionPlan(
            DemoTopology.SMALL_REGION.and(
                    DemoMember.plain(THIRD_TOWN, "Havendam", JOINT_SERVICE)
                            .withAgreements("Hanna Vermeer", "Hugo Blom", "Mirjam Evers", "Tarik Yildiz"),
                    DemoMember.plain(JOINT_SERVICE, "Servicepunt Kerfstreek", THIRD_TOWN)
                            .withAgreements("Sara Willems", "Stefan Prins", "Milan Groen", "Tineke Aalders"),
                    DemoMember.plain(SECOND_CARE, "Kraamzorg De Ooievaar", DemoTown.FOUNDATION)
                            .withAgreements("Odile Franke", "Oscar Maas", "Merel Kuijpers", "Toon Wolters")
                            .withCare("Paula Geerts", "Kim Roelofs", "Klara Nowak", "Vivian Stam", "Pim Zeeman")),
            Set.of(DemoTown.NEIGHBOUR, JOINT_SERVICE),
            Month.JULY,
            12,
            40,
            7,
            100,
            5,
            3_000,
            400);

    /** The same events among four organisations in one process, where a node is closed rather than killed. */
    static final RegionPlan SMALL =
            new RegionPlan(DemoTopology.SMALL_REGION, Set.of(), Month.NOVEMBER, 3, 9, 2, 4, 3, 30, 20);

    /** Returns the care providers. */
    List<String> careOrganisations() {
        return among(DemoTown.FOUNDATION, SECOND_CARE);
    }

    /** Returns the organisations that second staff to each other. */
    List<String> lenders() {
        return among(DemoTown.TOWN, DemoTown.NEIGHBOUR, THIRD_TOWN, JOINT_SERVICE);
    }

    /** The organisation whose node is killed in the given round, of two. */
    String victim(int round) {
        List<String> victims = among(DemoTown.NEIGHBOUR, JOINT_SERVICE);
        return victims.get(round % victims.size());
    }

    private List<String> among(String... ids) {
        return Stream.of(ids).filter(topology.ids()::contains).toList();
    }
}
