package org.tallystick.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that takes too long for every build. A unit test with this mark takes its length from {@link RunLength}: the
 * fast tier runs its short form, and {@code .ci/long} the full one. An integration test with it is left to {@code .ci/long}.
 */
@Tag("long-run")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface LongRun {}
