package org.tallystick.examples.municipality.demo.story;

import java.time.Month;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.demo.Cast;
import org.tallystick.examples.municipality.demo.Cast.CastMember;
import org.tallystick.examples.municipality.demo.MadeUpTown;

/**
 * The size of a year of agreements. Every plan has November to January, in which the things that go wrong happen.
 *
 * @param inProcesses the organisations whose nodes have a process of their own, so that they can be killed
 * @param agreements at least 9
 * @param disputes how many statements a client disputes; half of them are corrected
 * @param careWeeks of each month, from 3 to 6
 * @param leastStatements below which the year is a fault, as below {@code leastInvoices}
 */
public record RegionPlan(
        Cast cast,
        Set<String> inProcesses,
        Month firstMonth,
        int months,
        int agreements,
        int workers,
        int disputes,
        int careWeeks,
        int leastStatements,
        int leastInvoices) {
    private static final String THIRD_TOWN = "harbour";
    private static final String JOINT_SERVICE = "joint-service";
    private static final String SECOND_CARE = "stork";

    /** Three municipalities, their joint service, two care organisations and an insurer, from July to June. */
    public static final RegionPlan FULL = new RegionPlan(
            Cast.SMALL_REGION.and(
                    CastMember.plain(THIRD_TOWN, "Havendam", JOINT_SERVICE)
                            .withAgreements("Hanna Vermeer", "Hugo Blom", "Mirjam Evers", "Tarik Yildiz"),
                    CastMember.plain(JOINT_SERVICE, "Servicepunt Kerfstreek", THIRD_TOWN)
                            .withAgreements("Sara Willems", "Stefan Prins", "Milan Groen", "Tineke Aalders"),
                    CastMember.plain(SECOND_CARE, "Kraamzorg De Ooievaar", MadeUpTown.FOUNDATION)
                            .withAgreements("Odile Franke", "Oscar Maas", "Merel Kuijpers", "Toon Wolters")
                            .withCare("Paula Geerts", "Kim Roelofs", "Klara Nowak", "Vivian Stam", "Pim Zeeman")),
            Set.of(MadeUpTown.NEIGHBOUR, JOINT_SERVICE),
            Month.JULY,
            12,
            40,
            7,
            100,
            5,
            3_000,
            400);

    /** The same events among four organisations in one process, where a node is closed rather than killed. */
    static final RegionPlan SMALL = new RegionPlan(Cast.SMALL_REGION, Set.of(), Month.NOVEMBER, 3, 9, 2, 4, 3, 30, 20);

    /** The organisations that give care. */
    List<String> careOrganisations() {
        return among(MadeUpTown.FOUNDATION, SECOND_CARE);
    }

    /** Those that lend one another staff. */
    List<String> lenders() {
        return among(MadeUpTown.TOWN, MadeUpTown.NEIGHBOUR, THIRD_TOWN, JOINT_SERVICE);
    }

    /** The organisation whose node is killed at each of two turns. */
    String victim(int turn) {
        List<String> victims = among(MadeUpTown.NEIGHBOUR, JOINT_SERVICE);
        return victims.get(turn % victims.size());
    }

    private List<String> among(String... ids) {
        return Stream.of(ids).filter(cast.ids()::contains).toList();
    }
}
