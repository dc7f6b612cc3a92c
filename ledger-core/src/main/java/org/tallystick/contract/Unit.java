package org.tallystick.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The unit of a number or amount, such as {@code km} or {@code EUR/100}. It can depend on an enum in the same record:
 * {@code terms.measure: MONEY=EUR/100, USES=uses} gives the path of the enum's field, and a unit for each value.
 *
 * <p>On an {@code Amount} of a token, {@code {asset}} gives the path of the {@code Hash} field that holds the asset id. Clients
 * then show and accept the amount with that asset's decimals and symbol.
 */
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Unit {
    /** The unit. It is part of the schema, so it cannot change after a release. */
    String value();
}
