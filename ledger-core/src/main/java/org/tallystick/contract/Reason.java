package org.tallystick.contract;

/**
 * A record that says why a contract reverts: {@code throw new ContractRevert(new Closed(until))}. The receipt has its name
 * and values; people read the text of its {@link Label}, in which {@code {until}} stands for a value,
 * and {@code {terms.until}} for one in a nested record.
 */
public interface Reason {}
