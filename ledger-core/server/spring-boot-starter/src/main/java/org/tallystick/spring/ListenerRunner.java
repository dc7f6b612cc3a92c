package org.tallystick.spring;

import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Event;
import org.tallystick.model.SafeText;
import org.tallystick.node.SettingException;
import org.tallystick.spring.ListenerPositions.Cursor;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/**
 * Delivers events to one {@link LedgerEventListener} on a dedicated thread.
 *
 * <p>Each {@linkplain #round round} loads the listener's cursor, finds where that is in the ledger's chain, and follows the chain from
 * there. A round ends when something fails, when another instance of the application moves the cursor, or when a restore changes
 * the database or the chain.
 */
abstract sealed class ListenerRunner implements Runnable permits NodeListenerRunner, RemoteListenerRunner {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ListenerRunner.class);
    static final int BLOCKS_BETWEEN_MARKS = 64; // keeps the cursor ahead of pruning when events are rare
    static final long POLL_MS = 20;
    static final int POLLS_BETWEEN_CHECKS = 250;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final String name;
    private final ListenerContext context;
    private final ListenerPositions positions;
    private final ListenerMethod method;
    private final Optional<ListenerMethod> reset;
    private final Class<? extends Event> type;
    private final boolean wantsFinalEvent;
    private int failures; // consecutive
    private Cursor cursor;

    /** State shared by all listeners of an application. */
    record ListenerContext(ListenerPositions positions, ListenerWarnings warnings, CountDownLatch stopping) {}

    ListenerRunner(LedgerEventListener listener, Object bean, Method declared, ListenerContext context) {
        Class<?> beanType = AopProxyUtils.ultimateTargetClass(bean);
        ResolvableType parameter = declared.getParameterCount() == 1
                ? ResolvableType.forMethodParameter(declared, 0, beanType)
                : ResolvableType.NONE;
        this.name = listener.value();
        this.wantsFinalEvent = parameter.toClass() == FinalEvent.class;
        Class<?> wanted = (wantsFinalEvent ? parameter.getGeneric(0) : parameter).toClass();
        if (!wanted.isRecord() || !Event.class.isAssignableFrom(wanted)) {
            throw new SettingException(
                    "give the listener " + name + " one parameter: an event of a contract, or a FinalEvent of one");
        }
        this.context = context;
        this.type = wanted.asSubclass(Event.class);
        this.positions = context.positions();
        this.method = new ListenerMethod(name, bean, declared, positions);
        this.reset = listener.reset().isEmpty()
                ? Optional.empty()
                : Optional.of(new ListenerMethod(name, bean, resetMethod(beanType, listener.reset()), positions));
    }

    static ListenerRunner of(
            LedgerClient ledger, LedgerEventListener listener, Object bean, Method declared, ListenerContext context) {
        return ledger instanceof Ledger node
                ? new NodeListenerRunner(node, listener, bean, declared, context)
                : new RemoteListenerRunner(ledger, listener, bean, declared, context);
    }

    /** Starts with {@link #load}. An exception is reported, and delays the next round. */
    abstract void round() throws MalformedException;

    /** Returns the lowest height whose events can be read. */
    abstract long firstRetained();

    /** Called with each cursor that has been read from the database or written to it. */
    void onStored(Cursor stored) {}

    final String name() {
        return name;
    }

    final Class<? extends Event> type() {
        return type;
    }

    final Cursor cursor() {
        return cursor;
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
                round();
            } catch (Exception | Error e) { // a transaction callback can throw undeclared checked exceptions
                report(describe(e));
                Duration delay = BACKOFF.delay(++failures);
                LOG.about(name)
                        .warn("the listener {} failed; retrying in {} s", name, delay.toSeconds(), SafeText.thrown(e));
                pause(delay.toMillis());
            }
        }
    }

    /** Loads the cursor. A new listener starts at the oldest retained block. */
    final void load() {
        Cursor first = Cursor.startOf(firstRetained());
        cursor = context.warnings().watch(name, () -> positions.load(name, first));
        onStored(cursor);
    }

    /** Detects a restored database while the listener is idle. */
    final boolean isCursorStored() {
        Cursor stored = context.warnings().watch(name, () -> positions.load(name, Cursor.startOf(firstRetained())));
        return stored.handled().equals(cursor.handled());
    }

    /** For a listener that started after pruned blocks that the ledger has since lost, and has handled nothing. */
    final void restart() {
        advance(Cursor.startOf(firstRetained()), () -> {});
    }

    final void report(String problem) {
        context.warnings().report(name, problem);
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
    final boolean pause(long millis) {
        try {
            return context.stopping().await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return isStopping();
        }
    }

    final boolean isStopping() {
        return context.stopping().getCount() == 0;
    }

    /** Handles the loss of events that were already delivered. Only the listener's own code can undo their effects. */
    final void resetAndReplay() {
        if (reset.isEmpty() || firstRetained() > 1) {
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
        advance(Cursor.startOf(firstRetained()), () -> reset.get().invoke());
    }

    /**
     * Calls the listener in the transaction that stores the position after the event. Returns false if the round must end.
     *
     * @param time of the event's block
     */
    final boolean deliver(FinalEvent<?> event, Instant time) {
        Object argument = wantsFinalEvent ? event : event.event();
        if (!advance(new Cursor(event.at().next(), time, Optional.empty()), () -> method.invoke(argument))) {
            return false;
        }
        recovered();
        return true;
    }

    final boolean markScanned(ChainCursor seen) {
        return advance(new Cursor(cursor.handled(), cursor.time(), Optional.of(seen)), () -> {});
    }

    /** Runs the work and advances the cursor in one transaction. Does nothing and returns false if the round must end. */
    private boolean advance(Cursor next, Runnable work) {
        if (isStopping() || !context.warnings().watch(name, () -> positions.advance(name, cursor, next, work))) {
            return false;
        }
        cursor = next;
        onStored(next);
        return true;
    }

    final void recovered() {
        context.warnings().clear(name);
        failures = 0;
    }
}
