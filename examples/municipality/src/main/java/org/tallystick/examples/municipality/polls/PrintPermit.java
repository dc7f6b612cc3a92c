package org.tallystick.examples.municipality.polls;

import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.Hash;

/**
 * A colleague's authorisation for one officer to see the codes in a range of letters. It takes effect once an order adopts it,
 * and expires for each letter when any officer next prints that letter.
 *
 * @param isLost whether it covers one lost letter rather than whole parts
 * @param earlierPrints the poll's number of handouts of that type at the time of the request
 */
public record PrintPermit(String poll, boolean isLost, int first, int last, Hash officer, int earlierPrints) {
    static final Index<PrintPermit> BY_POLL = Index.of(PrintPermit.class, "poll", permit -> List.of(permit.poll()));
    static final Kind<PrintPermit> KIND =
            Kind.of(PrintPermit.class).listed().guarded().with(BY_POLL);

    boolean covers(int letter) {
        return letter >= first && letter <= last;
    }
}
