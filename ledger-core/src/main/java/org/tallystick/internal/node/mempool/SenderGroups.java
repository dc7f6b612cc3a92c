package org.tallystick.internal.node.mempool;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/**
 * Groups calls by their method and by the record of their sender, so that a flood from many accounts has one debt. A sponsored
 * call counts for its sponsor. Guarded by the {@link ExecutionScheduler}.
 */
final class SenderGroups {
    /** The senders that are remembered. The one that was charged longest ago becomes new again. */
    private static final int MAX_SENDERS = 16_384;

    private static final int MAX_METHOD_BYTES = 64;

    /** What this node knows about a sender. */
    private enum Standing {
        NEW,
        ESTABLISHED,
        /** It has had a slow call without a result. */
        WASTEFUL
    }

    private final Map<AccountId, Standing> standings = new LinkedHashMap<>();

    boolean isNew(Transaction body) {
        return !standings.containsKey(body.feePayer());
    }

    /** Returns the name of a call's group. */
    String groupOf(Transaction body) {
        return nameOf(standings.getOrDefault(body.feePayer(), Standing.NEW), body);
    }

    /** Returns the name of the group that a call would have if its sender had wasted time before. */
    static String wastefulGroupOf(Transaction body) {
        return nameOf(Standing.WASTEFUL, body);
    }

    /** An encoded call starts with the name of its record, which ends with a zero byte. */
    private static String nameOf(Standing standing, Transaction body) {
        StringBuilder name = new StringBuilder(standing.name());
        name.append('/').append(body.contract().name()).append('/');
        Bytes call = body.call();
        for (int i = 0; i < Math.min(call.size(), MAX_METHOD_BYTES) && call.get(i) != 0; i++) {
            name.append((char) call.get(i));
        }
        return name.toString();
    }

    /** Records that a call was in a block, or has wasted time. The latter is not forgiven. */
    void record(Transaction body, boolean hasWasted) {
        boolean wasWasteful = standings.remove(body.feePayer()) == Standing.WASTEFUL;
        standings.put(body.feePayer(), hasWasted || wasWasteful ? Standing.WASTEFUL : Standing.ESTABLISHED);
        if (standings.size() > MAX_SENDERS) {
            standings.remove(standings.keySet().iterator().next());
        }
    }
}
