package org.tallystick.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.tallystick.support.Experimental;

/**
 * Marks a test that is too slow for every build. An annotated unit test gets its length from {@link RunLength}: the usual tier
 * runs the short version, and {@code .ci/long} the full one. An annotated integration test runs only in {@code .ci/long}.
 */
@Tag("long-run")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Experimental
public @interface LongRun {}
