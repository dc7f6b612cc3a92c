package org.tallystick.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A record with data of people. It never stands on the ledger: a call has it as an {@link Attachment}, and a contract that has it
 * in any other place is rejected. Its fields have the usual types, or are a {@link Blob}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Personal {
    /** The name of its retention class, for which each responsible organisation sets term, holders and readers. */
    String value();
}
