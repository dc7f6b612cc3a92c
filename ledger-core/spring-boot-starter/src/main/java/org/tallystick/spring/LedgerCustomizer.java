package org.tallystick.spring;

import org.tallystick.api.LedgerBuilder;

/** A bean that changes the builder before the node is opened, for what no property sets. */
@FunctionalInterface
public interface LedgerCustomizer {
    /** Called once, after the properties have been applied. */
    void customize(LedgerBuilder builder);

    /** With {@code tallystick.tenants=true}: called each time before a tenant opens, for several at once. */
    default void customize(String tenant, LedgerBuilder builder) {
        customize(builder);
    }
}
