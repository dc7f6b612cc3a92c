package org.tallystick.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The maximum number of items in a {@code List}, {@code Set} or {@code Map}. In a contract's records the default is 65,535, and the
 * limit cannot change once the record is released.
 */
@Target(ElementType.TYPE_USE)
@Retention(RetentionPolicy.RUNTIME)
public @interface MaxItems {
    /** The maximum number of items, from 1 to 65,535. */
    int value();
}
