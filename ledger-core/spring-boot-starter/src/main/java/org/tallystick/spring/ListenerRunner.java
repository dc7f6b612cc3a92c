package org.tallystick.spring;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;
import org.tallystick.api.Announced;
import org.tallystick.api.Announced.Position;
import org.tallystick.api.BlocksNotKeptException;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRecords;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Receipt;
import org.tallystick.node.SettingException;

/** Feeds one {@link LedgerEventListener} on a thread of its own. */
final class ListenerRunner implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerRunner.class);
    private static final int BLOCKS_BETWEEN_MARKS = 64; // so that the position of a rare event is never pruned

    final String name;
    volatile Optional<String> problem = Optional.empty();

    private final Ledger ledger;
    private final ListenerPositions positions;
    private final Object bean;
    private final Method method;
    private final Class<?> type;
    private final ContractRecords records;
    private final CountDownLatch stopping;
    private long pauseSeconds = 1;
    private Position reached;

    ListenerRunner(
            String name,
            Object bean,
            Method declared,
            Ledger ledger,
            ListenerPositions positions,
            CountDownLatch stopping) {
        ResolvableType parameter = declared.getParameterCount() == 1
                ? ResolvableType.forMethodParameter(declared, 0)
                : ResolvableType.NONE;
        this.type = (parameter.toClass() == Announced.class ? parameter.getGeneric(0) : parameter).toClass();
        if (!type.isRecord() || !Event.class.isAssignableFrom(type)) {
            throw new SettingException(
                    "give the listener " + name + " one parameter: an event of a contract, or Announced of one");
        }
        for (AnnotatedElement place : List.of(declared, declared.getDeclaringClass())) {
            MergedAnnotations has = MergedAnnotations.from(place);
            if (has.isPresent(Async.class)
                    || has.get("org.springframework.transaction.annotation.Transactional")
                            .getValue("propagation")
                            .filter(how -> how.toString().matches("REQUIRES_NEW|NOT_SUPPORTED|NEVER"))
                            .isPresent()) {
                throw new SettingException("remove @Async or the propagation from the listener " + name
                        + ": it must run in the transaction of its position");
            }
        }
        this.name = name;
        this.bean = bean;
        this.ledger = ledger;
        this.positions = positions;
        this.stopping = stopping;
        this.records = ledger.records(type);
        this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
    }

    @Override
    public void run() {
        try {
            while (!stopping.await(20, TimeUnit.MILLISECONDS)) {
                try {
                    if (ledger.health().isRunning()) { // before that, a new node does not know its first block
                        reached = positions.load(name, Position.startOf(ledger.firstKept()));
                        follow(reached);
                    }
                } catch (RuntimeException | MalformedException | Error e) {
                    problem = Optional.of(e.getClass().getSimpleName());
                    LOG.warn("the listener {} failed, and is tried again in {} s", name, pauseSeconds, e);
                    stopping.await(pauseSeconds, TimeUnit.SECONDS);
                    pauseSeconds = Math.min(30, 2 * pauseSeconds);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow(Position from) throws InterruptedException, MalformedException {
        for (long height = from.height(); stopping.getCount() > 0; ) {
            if (height > ledger.head().height()) {
                problem = height > ledger.head().height() + 1 ? Optional.of("ahead of the node") : Optional.empty();
                stopping.await(20, TimeUnit.MILLISECONDS);
                continue;
            }
            long wanted = height++;
            deliver(
                    ledger.block(wanted)
                            .join()
                            .orElseThrow(() -> new BlocksNotKeptException(wanted, ledger.firstKept())),
                    from);
            if (height % BLOCKS_BETWEEN_MARKS == 0) {
                advance(Position.startOf(height), () -> {});
            }
        }
    }

    private void deliver(FinalBlock block, Position from) throws MalformedException {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                Position at = new Position(block.height(), index++, Optional.of(block.hash()));
                if (event.contract().equals(records.id())
                        && event.name().equals(type.getSimpleName())
                        && !at.isBefore(from)) {
                    Event typed = records.event(event);
                    Object argument =
                            method.getParameterTypes()[0] == type ? typed : new Announced<>(typed, at, receipt);
                    advance(at.next(), () -> ReflectionUtils.invokeMethod(method, bean, argument));
                }
            }
        }
    }

    private void advance(Position next, Runnable work) {
        if (stopping.getCount() > 0) {
            positions.advance(name, reached, next, work);
            reached = next;
            problem = Optional.empty();
            pauseSeconds = 1;
        }
    }
}
