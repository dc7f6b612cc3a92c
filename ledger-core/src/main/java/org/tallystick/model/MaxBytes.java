package org.tallystick.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The maximum size in bytes of a {@code String} (in UTF-8) or of {@code Bytes}. In a contract's records the default is 65,535, and
 * the limit cannot change once the record is released.
 */
@Target(ElementType.TYPE_USE)
@Retention(RetentionPolicy.RUNTIME)
public @interface MaxBytes {
    /** The maximum size in bytes, from 1 to 65,535. */
    int value();
}
