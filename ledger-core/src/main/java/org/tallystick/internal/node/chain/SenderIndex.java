package org.tallystick.internal.node.chain;

import java.util.List;
import org.tallystick.api.BlockRange;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.node.chain.KeyHistoryStore.IndexRow;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Finds the blocks with an account's transactions, in the history of its {@link KeyWrite#senderKey}. Blocks on disk I/O. */
public final class SenderIndex {
    private SenderIndex() {}

    /** See {@link org.tallystick.api.LedgerChain#seekSender}. */
    public static long seek(ChainView view, AccountId sender, long maxHeight) {
        long highest = Math.min(maxHeight, view.head().height());
        long lowest = KeyHistoryStore.lowest(view.snapshot(), view.head().height());
        long lastUnindexed = Math.min(highest, Math.max(0, lowest - 1));
        for (BlockRange gap : KeyHistoryStore.gaps(view.snapshot()).list()) {
            if (gap.from() <= highest) {
                lastUnindexed = Math.max(lastUnindexed, Math.min(highest, gap.to()));
            }
        }
        Hash key = KeyWrite.senderKey(sender).hash();
        List<IndexRow> rows = KeyHistoryStore.find(view.snapshot(), key, highest, lastUnindexed + 1, 1);
        return rows.isEmpty() ? lastUnindexed : rows.get(0).height();
    }
}
