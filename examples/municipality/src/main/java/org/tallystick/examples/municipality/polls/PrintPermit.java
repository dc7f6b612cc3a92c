package org.tallystick.examples.municipality.polls;

import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.Hash;

/**
 * A colleague's consent that one officer sees the codes of some letters. It counts once an order has adopted it. For each of its
 * letters it ends with the next print, by any officer.
 *
 * @param isLost whether it is for one lost letter, and not for whole parts
 * @param earlierPrints how many handouts of that sort the poll had when the officer asked
 */
public record PrintPermit(String poll, boolean isLost, int first, int last, Hash officer, int earlierPrints) {
    static final Index<PrintPermit> BY_POLL = Index.of(PrintPermit.class, "poll", permit -> List.of(permit.poll()));
    static final Kind<PrintPermit> KIND =
            Kind.of(PrintPermit.class).listed().guarded().with(BY_POLL);

    boolean covers(int letter) {
        return letter >= first && letter <= last;
    }
}
