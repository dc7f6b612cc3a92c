package org.tallystick.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as a listener for smart contract events of one type. Events are delivered in order, from
 * the oldest retained block.
 *
 * <p>The method returns void and has one parameter: the event, or {@code FinalEvent<TheEvent>}. It runs in a transaction on the
 * application's database that also advances its position, so its writes to that database happen exactly once, even with
 * multiple instances. Other side effects can be repeated.
 *
 * <p>If the method throws, the transaction is rolled back and the event is redelivered with a backoff of 1 to 30 s. The same
 * happens if an aspect swallows the exception, skips the method, or moves it to another thread or transaction.
 *
 * <p>The table {@code listener_positions} is created if it is missing, with the columns {@code chain_id varchar(64),
 * listener varchar(100), block_height bigint, event_index integer, block_hash varchar(64), block_time_ms bigint,
 * scanned_height bigint, scanned_hash varchar(64)}. The first two are the primary key. With JTA, the position is
 * updated in the global transaction if the data source enlists in it.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LedgerEventListener {
    /** The unique name under which the position is stored, at most 100 characters. A renamed listener starts from the beginning. */
    String value();

    /**
     * The name of a parameterless method of the same bean that deletes everything this listener has written. If a restore or
     * recovery loses events that were already handled, it is called in the transaction that resets the position, and all events
     * are replayed. Without it, or on a pruned node, the listener waits and raises a health finding.
     */
    String reset() default "";
}
