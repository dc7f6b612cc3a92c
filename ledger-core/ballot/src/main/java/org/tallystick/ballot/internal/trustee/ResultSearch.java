package org.tallystick.ballot.internal.trustee;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contracts.poll.TrusteeRecords.Announce;
import org.tallystick.contracts.poll.TrusteeRecords.Message;
import org.tallystick.contracts.poll.internal.Decryptions;

/** Finds trustees whose decryptions give counts. It checks no proof and trusts no contract to have, so it tries every subset. */
record ResultSearch(Decryptions tally, int threshold, int turnout) {
    /** Empty if no threshold of these decryptions, which are in the order of their trustees, gives counts. */
    Optional<Announce> among(List<Message> decryptions) {
        for (int subset = 0; subset < 1 << decryptions.size(); subset++) {
            Optional<Announce> result =
                    Integer.bitCount(subset) == threshold ? resultOf(select(decryptions, subset)) : Optional.empty();
            if (result.isPresent()) {
                return result;
            }
        }
        return Optional.empty();
    }

    private Optional<Announce> resultOf(List<Message> decryptions) {
        List<Integer> trustees = decryptions.stream().map(Message::trustee).toList();
        return tally.counts(
                        tally.interpolate(
                                trustees,
                                decryptions.stream().map(Message::body).toList()),
                        turnout)
                .map(counts -> new Announce(
                        tally.election().uuid(),
                        trustees,
                        counts.stream().map(Math::toIntExact).toList()));
    }

    private static List<Message> select(List<Message> all, int bits) {
        List<Message> selected = new ArrayList<>();
        for (int place = 0; place < all.size(); place++) {
            if ((bits >> place & 1) == 1) {
                selected.add(all.get(place));
            }
        }
        return selected;
    }
}
