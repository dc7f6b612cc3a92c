package org.tallystick.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The maximum size in bytes of a {@code String} (in UTF-8) or of {@code Bytes}. Required in calls, queries, events and keys. */
@Target(ElementType.TYPE_USE)
@Retention(RetentionPolicy.RUNTIME)
public @interface MaxBytes {
    /** The maximum size in bytes, from 1 to 65,535. */
    int value();
}
