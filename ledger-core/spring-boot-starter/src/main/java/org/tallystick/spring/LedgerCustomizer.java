package org.tallystick.spring;

import org.tallystick.api.LedgerBuilder;

/** A bean that changes the builder before the node is opened, for what no property sets. */
@FunctionalInterface
public interface LedgerCustomizer {
    /** Called once, after the properties have been applied. */
    void customize(LedgerBuilder builder);
}
