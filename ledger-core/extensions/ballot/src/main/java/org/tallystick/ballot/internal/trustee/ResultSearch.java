package org.tallystick.ballot.internal.trustee;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.internal.Decryptions;

/**
 * Finds a set of trustees whose decryptions yield a result. Tries every subset, since it neither verifies proofs nor trusts the
 * contract to have done so.
 */
record ResultSearch(Decryptions tally, int threshold, int turnout) {
    /** Returns empty if no threshold-sized subset of the decryptions (in trustee order) yields a result. */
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
