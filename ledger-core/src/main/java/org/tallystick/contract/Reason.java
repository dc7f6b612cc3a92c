package org.tallystick.contract;

/**
 * A typed revert reason: {@code throw new ContractRevert(new Closed(until))}. The receipt records its name and values. Users
 * see the text of its {@link Label}, in which {@code {until}} is a placeholder for a value, and {@code {terms.until}} for a
 * value in a nested record.
 */
public interface Reason {}
