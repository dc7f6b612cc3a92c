package org.tallystick.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that has a short form and a full one, and takes its length from {@link RunLength}. The fast tier runs the
 * short form. The acceptance tier runs the tests with this mark again, at their full length.
 */
@Tag("long-run")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface LongRun {}
