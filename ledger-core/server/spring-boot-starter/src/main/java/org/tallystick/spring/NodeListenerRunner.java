package org.tallystick.spring;

import java.lang.reflect.Method;
import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ChainCursor.Status;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.spring.ListenerPositions.Cursor;

/** Reads a listener's events from the blocks of the application's own node, which keeps those that the listener still needs. */
final class NodeListenerRunner extends ListenerRunner {
    private static final int POLLS_WHILE_AHEAD = 100; // another instance may legitimately be this far ahead

    private final Ledger ledger;
    private final ContractCodec codec;

    NodeListenerRunner(
            Ledger ledger, LedgerEventListener listener, Object bean, Method declared, ListenerContext context) {
        super(listener, bean, declared, context);
        this.ledger = ledger;
        this.codec = ledger.state().codec(type());
        ledger.operations().registerConsumer(consumerName()); // the node may prune before the position can be loaded
    }

    private String consumerName() {
        return "listener:" + name();
    }

    /** Lets the node prune the blocks below the stored stored. */
    @Override
    void onStored(Cursor stored) {
        ledger.operations()
                .advanceConsumer(
                        consumerName(),
                        stored.scanned().orElse(stored.handled()).nextHeight());
    }

    @Override
    long firstRetained() {
        return ledger.chain().firstRetained();
    }

    @Override
    void round() throws MalformedException {
        if (ledger.health().isRunning()) { // before that, a new node does not know its first block
            load();
            Optional<ChainCursor> from = resume();
            if (from.isPresent()) {
                follow(from.get());
            }
        }
    }

    /** Returns the position at which to resume; empty if the cursor must be reloaded. */
    private Optional<ChainCursor> resume() {
        ChainCursor furthest = cursor().scanned().orElse(cursor().handled());
        awaitBriefly(furthest.height());
        BlockRef head =
                StoredHead.of(ledger); // read before the checks, so it is below any position that they find ahead
        ChainCursor handled = cursor().handled();
        Status ofHandled = statusOf(handled);
        if (handled.hash().isEmpty() && ofHandled == Status.AHEAD) {
            restart();
            return Optional.empty();
        }
        Status ofFurthest = statusOf(furthest);
        if (ofFurthest.isOnChain()) {
            return Optional.of(furthest);
        }
        return switch (ofHandled) {
            case RESUMABLE, PRUNED -> {
                // Blocks scanned past this position had no events for the listener, so losing them would undo nothing.
                boolean isPruned = handled.nextHeight() < ledger.chain().nextAvailable(handled.nextHeight());
                yield isPruned && ofFurthest == Status.AHEAD ? reportAhead(furthest) : Optional.of(handled);
            }
            case UNVERIFIABLE -> Optional.of(handled); // reading the next block reports the remedy
            // Timestamps increase along the chain, so the block can still arrive only if the head is older.
            case AHEAD -> head.timestamp().isBefore(cursor().time()) ? reportAhead(handled) : reset();
            case DIVERGED -> reset();
        };
    }

    /** Waits briefly for this node to reach a block that another instance has seen. */
    private void awaitBriefly(long height) {
        for (int polls = 0;
                polls < POLLS_WHILE_AHEAD && height > StoredHead.of(ledger).height();
                polls++) {
            pause(POLL_MS);
        }
    }

    private Status statusOf(ChainCursor position) {
        return position.check(ledger).join();
    }

    private Optional<ChainCursor> reportAhead(ChainCursor position) {
        report("it has seen block " + position.height() + ", but this node has only block "
                + StoredHead.of(ledger).height());
        return Optional.empty();
    }

    private Optional<ChainCursor> reset() {
        resetAndReplay();
        return Optional.empty();
    }

    /** Follows the chain until the stored cursor or the node's chain diverges from the one being followed. */
    private void follow(ChainCursor from) throws MalformedException {
        ChainCursor seen = from;
        int idlePolls = 0;
        while (!isStopping()) {
            if (seen.nextHeight() > StoredHead.of(ledger).height()) {
                recovered();
                if (++idlePolls % POLLS_BETWEEN_CHECKS == 0
                        && !(isCursorStored() && statusOf(seen).isOnChain())) {
                    return;
                }
                pause(POLL_MS);
                continue;
            }
            FinalBlock block = read(seen.nextHeight());
            if (seen.conflictsWith(block) || !deliverAll(block, seen)) {
                return;
            }
            seen = ChainCursor.after(block.height(), block.hash());
            boolean isMarkDue = (block.height() + 1) % BLOCKS_BETWEEN_MARKS == 0;
            if (isMarkDue && !markScanned(seen)) {
                return;
            }
        }
    }

    private FinalBlock read(long height) {
        return ledger.chain()
                .block(height)
                .join()
                .orElseThrow(() -> new ListenerException(
                        ledger.chain().nextAvailable(height) == height
                                ? "this node is still fetching block " + height
                                        + "; if no peer has it, follow the finding CONSUMER_GAP"
                                : "this node does not keep block " + height
                                        + "; delete its row in listener_positions to resume from block "
                                        + ledger.chain().firstRetained()
                                        + " without the events in between"));
    }

    /** Delivers a block's matching events to the listener, starting at a position. Returns false if the round must end. */
    private boolean deliverAll(FinalBlock block, ChainCursor from) throws MalformedException {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                ChainCursor at = new ChainCursor(block.height(), index++, Optional.of(block.hash()));
                if (isWanted(event) && !at.isBefore(from)) {
                    Event typed = agreedCodec().event(event);
                    if (!deliver(new FinalEvent<>(typed, at, receipt), block.timestamp())) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Checked per event, because a release since startup may have given the event's name a different meaning. */
    private ContractCodec agreedCodec() {
        try {
            return ledger.state().codec(type());
        } catch (LedgerException e) {
            throw new ListenerException(e.getMessage());
        }
    }

    private boolean isWanted(ContractEvent event) {
        return event.contract().equals(codec.id()) && event.name().equals(type().getSimpleName());
    }
}
