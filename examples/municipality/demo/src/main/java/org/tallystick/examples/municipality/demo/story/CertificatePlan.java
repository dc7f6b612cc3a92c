package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTopology.DemoMember;
import org.tallystick.examples.municipality.demo.DemoTown;

/**
 * The size of the certificates scenario. Durations are fractions of its length, so a short run has all the events of a long
 * one.
 *
 * @param months at least twelve
 * @param successors how many of the four validators are replaced
 */
public record CertificatePlan(int months, int certificates, int revoked, int documents, int successors) {
    /** Ten years. */
    public static final CertificatePlan FULL = new CertificatePlan(120, 5_000, 200, 10_000, 4);

    /** The initial validators, in order of departure. */
    static final List<String> INITIAL_VALIDATORS =
            List.of(DemoTown.NEIGHBOUR, DemoTown.FOUNDATION, "archive", DemoTown.TOWN);

    private static final List<String> SUCCESSORS = List.of("province", "water-board", "library", "university");
    private static final double DAYS_PER_MONTH = 365.25 / 12;

    /** Returns a plan with the same monthly workload and all events, over a different number of months. */
    public static CertificatePlan ofMonths(int months) {
        return new CertificatePlan(
                months,
                FULL.certificates * months / FULL.months,
                FULL.revoked * months / FULL.months,
                FULL.documents * months / FULL.months,
                FULL.successors);
    }

    /** The town, running only the {@code PAPERS} subject, plus plain nodes. */
    DemoTopology topology() {
        DemoMember town = DemoMember.plain(DemoTown.TOWN, "Kerfstede", DemoTown.NEIGHBOUR)
                .withPapers(DemoTown.CERTIFICATE_OFFICERS);
        Stream<DemoMember> others = Stream.concat(INITIAL_VALIDATORS.stream(), latecomers().stream())
                .filter(id -> !id.equals(town.id()))
                .map(id -> DemoMember.plain(id, id, DemoTown.TOWN));
        return new DemoTopology(List.of(town)).and(others.toArray(DemoMember[]::new));
    }

    /** The organisations that become validators. */
    List<String> latecomers() {
        return SUCCESSORS.subList(0, successors);
    }

    /** Returns the zero-based month at a percentage of the scenario. */
    int monthAt(int percent) {
        return months * percent / 100;
    }

    /** Returns the number of days in a percentage of the scenario. */
    int days(int percent) {
        return (int) Math.ceil(months * DAYS_PER_MONTH * percent / 100);
    }

    /** How much of a total is due by the end of a month. */
    int dueBy(int month, int total) {
        return (int) ((long) total * (month + 1) / months);
    }
}
