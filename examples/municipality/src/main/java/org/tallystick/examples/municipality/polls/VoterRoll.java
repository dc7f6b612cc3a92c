package org.tallystick.examples.municipality.polls;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;

/**
 * Statistics on a poll's voters that help an approver detect fictitious ones. The names are in the dossier's file.
 *
 * @param districts empty if the list had none
 * @param namesakes the voters who have the name and the address of another
 */
public record VoterRoll(
        String poll, List<String> districts, int voters, int addresses, int mostAtOneAddress, int namesakes) {
    static final Kind<VoterRoll> KIND = Kind.of(VoterRoll.class).guarded();

    static VoterRoll of(String poll, Set<String> districts, List<ListedVoter> voters) {
        Map<String, Integer> atAddress = new HashMap<>();
        Set<String> persons = new HashSet<>();
        for (ListedVoter voter : voters) {
            String address = plain(voter.address());
            atAddress.merge(address, 1, Integer::sum);
            persons.add(plain(voter.name()) + " " + address);
        }
        return new VoterRoll(
                poll,
                districts.stream().filter(name -> !name.isEmpty()).sorted().toList(),
                voters.size(),
                atAddress.size(),
                Collections.max(atAddress.values()),
                voters.size() - persons.size());
    }

    private static String plain(String text) {
        return RollFile.wordsOf(text).replace(" ", "");
    }
}
