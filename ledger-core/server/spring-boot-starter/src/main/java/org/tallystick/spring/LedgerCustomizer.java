package org.tallystick.spring;

import org.tallystick.api.bootstrap.LedgerBuilder;

/** Callback bean that customises the ledger builder before the node opens, for options that have no property. */
@FunctionalInterface
public interface LedgerCustomizer {
    /** Called once, after the properties have been applied. */
    void customize(LedgerBuilder builder);

    /** With {@code tallystick.tenants=true}, called each time before a tenant opens, concurrently for different tenants. */
    default void customize(String tenant, LedgerBuilder builder) {
        customize(builder);
    }
}
