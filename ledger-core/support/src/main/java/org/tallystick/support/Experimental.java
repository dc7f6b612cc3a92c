package org.tallystick.support;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks API that any release may change or remove. The mark covers everything inside the module, package or type that has it.
 *
 * <p>Experimental API is tested like the rest. Ledgers that were written with it stay readable.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.MODULE, ElementType.PACKAGE, ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
@Experimental
public @interface Experimental {}
