/**
 * The town without a node, for unit tests; {@link org.tallystick.examples.municipality.HarnessTown} is the way in. Contracts, operations,
 * orders and SQL are the real ones. What the kit adds is left to the integration tests: HTTP, JSON, the journal, rate limits, unique
 * indexes and real signatures.
 */
package org.tallystick.examples.municipality.harness;
