package org.tallystick.examples.municipality.polls;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.application.Dossiers.Kind;

/**
 * Statistics on a poll's voters that help an approver to judge the selection. The voters are in the dossier's file.
 *
 * @param districts according to the uploaded list; empty if it had none
 * @param minAge the age that each voter has reached on {@code firstDay}
 * @param isChecked whether the population register has confirmed the voters; only such a roll can be proposed
 * @param voters before the check, the number of distinct BSNs
 * @param leftOut the number of rows in those districts that get no letter
 */
public record VoterRoll(
        String poll,
        List<String> districts,
        int minAge,
        LocalDate firstDay,
        boolean isChecked,
        int voters,
        int leftOut,
        int addresses,
        int mostAtOneAddress) {
    static final Kind<VoterRoll> KIND = Kind.of(VoterRoll.class).guarded();

    static VoterRoll unchecked(String poll, Set<String> districts, int minAge, LocalDate firstDay, RollFile file) {
        List<String> named =
                districts.stream().filter(name -> !name.isEmpty()).sorted().toList();
        return new VoterRoll(
                poll,
                named,
                minAge,
                firstDay,
                /* isChecked= */ false,
                file.voters().size(),
                file.leftOut().size(),
                0,
                0);
    }

    /** Secret addresses are not in the file, so they are not counted. */
    VoterRoll checked(RollFile file) {
        Map<String, Integer> atAddress = new HashMap<>();
        file.voters().forEach(voter -> atAddress.merge(voter.address(), 1, Integer::sum));
        atAddress.remove("");
        int most = atAddress.values().stream().max(Comparator.naturalOrder()).orElse(0);
        return new VoterRoll(
                poll,
                districts,
                minAge,
                firstDay,
                /* isChecked= */ true,
                file.voters().size(),
                file.leftOut().size(),
                atAddress.size(),
                most);
    }
}
