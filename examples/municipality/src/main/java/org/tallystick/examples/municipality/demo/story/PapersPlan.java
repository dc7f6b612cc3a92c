package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.demo.Cast;
import org.tallystick.examples.municipality.demo.Cast.CastMember;
import org.tallystick.examples.municipality.demo.MadeUpTown;

/**
 * The size of the story of papers. Terms are shares of its length, so a short story has all the events of a long one.
 *
 * @param months at least twelve
 * @param successors how many of the four validators are replaced
 */
public record PapersPlan(int months, int certificates, int revoked, int documents, int successors) {
    /** Ten years. */
    public static final PapersPlan FULL = new PapersPlan(120, 5_000, 200, 10_000, 4);

    /** The first validators, in the order in which they leave. */
    static final List<String> FOUNDERS =
            List.of(MadeUpTown.NEIGHBOUR, MadeUpTown.FOUNDATION, "archive", MadeUpTown.TOWN);

    private static final List<String> SUCCESSORS = List.of("province", "water-board", "library", "university");
    private static final double DAYS_A_MONTH = 365.25 / 12;

    /** The same work a month, and all events, in another number of months. */
    public static PapersPlan ofMonths(int months) {
        return new PapersPlan(
                months,
                FULL.certificates * months / FULL.months,
                FULL.revoked * months / FULL.months,
                FULL.documents * months / FULL.months,
                FULL.successors);
    }

    /** The town, which runs papers only, and plain nodes. */
    Cast cast() {
        CastMember town = CastMember.plain(MadeUpTown.TOWN, "Kerfstede", MadeUpTown.NEIGHBOUR)
                .withPapers(MadeUpTown.OFFICERS);
        Stream<CastMember> others = Stream.concat(FOUNDERS.stream(), latecomers().stream())
                .filter(id -> !id.equals(town.id()))
                .map(id -> CastMember.plain(id, id, MadeUpTown.TOWN));
        return new Cast(List.of(town)).and(others.toArray(CastMember[]::new));
    }

    /** The organisations that become validators. */
    List<String> latecomers() {
        return SUCCESSORS.subList(0, successors);
    }

    /** The month, from 0, in which a percentage of the story has passed. */
    int monthAt(int percent) {
        return months * percent / 100;
    }

    /** The days in a percentage of the story. */
    int days(int percent) {
        return (int) Math.ceil(months * DAYS_A_MONTH * percent / 100);
    }

    /** How much of a total is due by the end of a month. */
    int dueBy(int month, int total) {
        return (int) ((long) total * (month + 1) / months);
    }
}
