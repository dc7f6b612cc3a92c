package org.tallystick.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a method of a singleton bean for each event of a type, in order, from the first block that the node keeps.
 *
 * <p>The method returns void and has one parameter: an event, or {@code FinalEvent<TheEvent>}. It runs in a transaction of the host's database that
 * also moves its position, so what it writes there happens exactly once, also with several instances of the application. What
 * else it does can happen again. When it throws, the transaction is rolled back, and the same event comes again after 1 to 30 s.
 * The same happens when an aspect hides the exception, skips the method, or moves it to another thread or transaction.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LedgerEventListener {
    /** The name under which its position is kept; unique, at most 100 characters. Under another name it begins again. */
    String value();

    /**
     * The name of a method of the same bean, without parameters, that deletes all that this listener has written. If a restore or a
     * recovery has lost events that the listener has handled, that method is called in the transaction that sets the position back,
     * and all events come again. Without it, or on a node that has pruned blocks, the listener then waits, and health says so.
     */
    String reset() default "";
}
