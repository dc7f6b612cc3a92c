package org.tallystick.benchmarks.soak.clients.checker;

/**
 * A contradiction between a history and a guarantee.
 *
 * @param client the client that was misled; empty if the ledger's contents are at fault
 * @param evidence names the lines of the history that show it
 */
public record GuaranteeViolation(Guarantee guarantee, String client, String evidence) {}
