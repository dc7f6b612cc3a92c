/** The Kafka Connect source connector; see {@code ledger-core/docs/start/sql.md}. */
package org.tallystick.kafka;
