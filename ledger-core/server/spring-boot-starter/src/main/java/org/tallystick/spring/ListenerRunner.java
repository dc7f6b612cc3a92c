package org.tallystick.spring;

import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ChainCursor.Status;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.node.SettingException;
import org.tallystick.spring.ListenerPositions.Cursor;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/**
 * Delivers events to one {@link LedgerEventListener} on a dedicated thread.
 *
 * <p>Each round loads the listener's cursor, finds in {@link #resume} where that is in this node's chain, and then
 * {@linkplain #follow follows} the chain from there. A round ends when something fails, when another instance of the
 * application moves the cursor, or when a restore changes the database or the chain.
 */
final class ListenerRunner implements Runnable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ListenerRunner.class);
    private static final int BLOCKS_BETWEEN_MARKS = 64; // keeps the cursor ahead of pruning when events are rare
    private static final long POLL_MS = 20;
    private static final int POLLS_WHILE_AHEAD = 100; // another instance may legitimately be this far ahead
    private static final int POLLS_BETWEEN_CHECKS = 250;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final String name;
    private final ListenerContext context;
    private final Ledger ledger;
    private final ListenerPositions positions;
    private final ListenerMethod method;
    private final Optional<ListenerMethod> reset;
    private final Class<?> type;
    private final boolean wantsFinalEvent;
    private final ContractCodec codec;
    private int failures; // consecutive
    private Cursor cursor;

    /** State shared by all listeners of an application. */
    record ListenerContext(
            Ledger ledger, ListenerPositions positions, ListenerWarnings warnings, CountDownLatch stopping) {}

    ListenerRunner(LedgerEventListener listener, Object bean, Method declared, ListenerContext context) {
        Class<?> beanType = AopProxyUtils.ultimateTargetClass(bean);
        ResolvableType parameter = declared.getParameterCount() == 1
                ? ResolvableType.forMethodParameter(declared, 0, beanType)
                : ResolvableType.NONE;
        this.name = listener.value();
        this.wantsFinalEvent = parameter.toClass() == FinalEvent.class;
        this.type = (wantsFinalEvent ? parameter.getGeneric(0) : parameter).toClass();
        if (!type.isRecord() || !Event.class.isAssignableFrom(type)) {
            throw new SettingException(
                    "give the listener " + name + " one parameter: an event of a contract, or a FinalEvent of one");
        }
        this.context = context;
        this.ledger = context.ledger();
        this.positions = context.positions();
        this.codec = ledger.state().codec(type);
        this.method = new ListenerMethod(name, bean, declared, positions);
        this.reset = listener.reset().isEmpty()
                ? Optional.empty()
                : Optional.of(new ListenerMethod(name, bean, resetMethod(beanType, listener.reset()), positions));
        ledger.operations().registerConsumer(consumerName()); // the node may prune before the position can be loaded
    }

    private String consumerName() {
        return "listener:" + name;
    }

    /** Lets the node prune the blocks below the stored cursor. */
    private void reportCursor() {
        ledger.operations()
                .advanceConsumer(
                        consumerName(),
                        cursor.scanned().orElse(cursor.handled()).nextHeight());
    }

    private Method resetMethod(Class<?> beanType, String methodName) {
        Method found = ReflectionUtils.findMethod(beanType, methodName);
        if (found == null) {
            throw new SettingException("give the bean of the listener " + name + " a method " + methodName + "()");
        }
        return found;
    }

    @Override
    public void run() {
        while (!pause(POLL_MS)) {
            try {
                if (ledger.health().isRunning()) { // before that, a new node does not know its first block
                    cursor = load();
                    reportCursor();
                    Optional<ChainCursor> from = resume();
                    if (from.isPresent()) {
                        follow(from.get());
                    }
                }
            } catch (Exception | Error e) { // a transaction callback can throw undeclared checked exceptions
                context.warnings().report(name, describe(e));
                Duration delay = BACKOFF.delay(++failures);
                LOG.about(name)
                        .warn("the listener {} failed; retrying in {} s", name, delay.toSeconds(), SafeText.thrown(e));
                pause(delay.toMillis());
            }
        }
    }

    private Cursor load() {
        return context.warnings().watch(name, () -> positions.load(name, firstCursor()));
    }

    /** Returns the cursor of a new listener: the oldest retained block. */
    private Cursor firstCursor() {
        return Cursor.startOf(ledger.chain().firstRetained());
    }

    /** Returns the text for the health report, which must not expose the message of an exception thrown by a listener. */
    private static String describe(Throwable fault) {
        if (fault instanceof UndeclaredThrowableException && fault.getCause() != null) {
            return describe(fault.getCause());
        }
        return fault instanceof ListenerException
                ? fault.getMessage()
                : fault.getClass().getSimpleName() + "; see the log";
    }

    /** Returns whether to stop. Only the latch decides, because the listener may have left the interrupt flag set. */
    private boolean pause(long millis) {
        try {
            return context.stopping().await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return isStopping();
        }
    }

    private boolean isStopping() {
        return context.stopping().getCount() == 0;
    }

    /** Returns the position at which to resume; empty if the cursor must be reloaded. */
    private Optional<ChainCursor> resume() {
        ChainCursor furthest = cursor.scanned().orElse(cursor.handled());
        awaitBriefly(furthest.height());
        BlockRef head = ledger.head(); // read before the checks, so it is below any position that they find ahead
        ChainCursor handled = cursor.handled();
        Status ofHandled = statusOf(handled);
        if (handled.hash().isEmpty() && ofHandled == Status.AHEAD) {
            // The listener started after pruned blocks that the ledger has since lost, and has handled nothing that
            // needs undoing.
            advance(firstCursor(), () -> {});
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
            case AHEAD -> head.timestamp().isBefore(cursor.time()) ? reportAhead(handled) : resetAndReplay();
            case DIVERGED -> resetAndReplay();
        };
    }

    /** Waits briefly for this node to reach a block that another instance has seen. */
    private void awaitBriefly(long height) {
        for (int polls = 0; polls < POLLS_WHILE_AHEAD && height > ledger.head().height(); polls++) {
            pause(POLL_MS);
        }
    }

    private Status statusOf(ChainCursor position) {
        return position.check(ledger).join();
    }

    private Optional<ChainCursor> reportAhead(ChainCursor position) {
        context.warnings()
                .report(
                        name,
                        "it has seen block " + position.height() + ", but this node has only block "
                                + ledger.head().height());
        return Optional.empty();
    }

    /** Handles the loss of events that were already delivered. Only the listener's own code can undo their effects. */
    private Optional<ChainCursor> resetAndReplay() {
        if (reset.isEmpty() || ledger.chain().firstRetained() > 1) {
            String remedy = reset.isEmpty()
                    ? ", or give it a reset method"
                    : "; this node has pruned blocks and cannot reset it automatically";
            throw new ListenerException(
                    "the ledger has lost block " + cursor.handled().height()
                            + ", whose event it has handled; delete what it has written and its row in listener_positions"
                            + remedy);
        }
        LOG.about(name)
                .warn(
                        "the ledger has lost events that the listener {} has handled; it is reset and starts again",
                        name);
        advance(firstCursor(), () -> reset.get().invoke());
        return Optional.empty();
    }

    /** Follows the chain until the stored cursor or the node's chain diverges from the one being followed. */
    private void follow(ChainCursor from) throws MalformedException {
        ChainCursor seen = from;
        int idlePolls = 0;
        while (!isStopping()) {
            if (seen.nextHeight() > ledger.head().height()) {
                recovered();
                if (++idlePolls % POLLS_BETWEEN_CHECKS == 0 && !isCurrent(seen)) {
                    return;
                }
                pause(POLL_MS);
                continue;
            }
            FinalBlock block = read(seen.nextHeight());
            if (seen.conflictsWith(block) || !deliver(block, seen)) {
                return;
            }
            seen = ChainCursor.after(block.height(), block.hash());
            boolean isMarkDue = (block.height() + 1) % BLOCKS_BETWEEN_MARKS == 0;
            if (isMarkDue && !markScanned(seen)) {
                return;
            }
        }
    }

    private boolean markScanned(ChainCursor seen) {
        return advance(new Cursor(cursor.handled(), cursor.time(), Optional.of(seen)), () -> {});
    }

    /** Detects a restored database while the listener is idle. */
    private boolean isCurrent(ChainCursor seen) {
        return load().handled().equals(cursor.handled()) && statusOf(seen).isOnChain();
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
    private boolean deliver(FinalBlock block, ChainCursor from) throws MalformedException {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                ChainCursor at = new ChainCursor(block.height(), index++, Optional.of(block.hash()));
                if (isWanted(event) && !at.isBefore(from)) {
                    Event typed = agreedCodec().event(event);
                    Object argument = wantsFinalEvent ? new FinalEvent<>(typed, at, receipt) : typed;
                    Cursor next = new Cursor(at.next(), block.timestamp(), Optional.empty());
                    if (!advance(next, () -> method.invoke(argument))) {
                        return false;
                    }
                    recovered();
                }
            }
        }
        return true;
    }

    /** Checked per event, because a release since startup may have given the event's name a different meaning. */
    private ContractCodec agreedCodec() {
        try {
            return ledger.state().codec(type);
        } catch (LedgerException e) {
            throw new ListenerException(e.getMessage());
        }
    }

    private boolean isWanted(ContractEvent event) {
        return event.contract().equals(codec.id()) && event.name().equals(type.getSimpleName());
    }

    /** Runs the work and advances the cursor in one transaction. Does nothing and returns false if the round must end. */
    private boolean advance(Cursor next, Runnable work) {
        if (isStopping() || !context.warnings().watch(name, () -> positions.advance(name, cursor, next, work))) {
            return false;
        }
        cursor = next;
        reportCursor();
        return true;
    }

    private void recovered() {
        context.warnings().clear(name);
        failures = 0;
    }
}
