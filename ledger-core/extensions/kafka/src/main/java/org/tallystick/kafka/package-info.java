/** The Kafka Connect source connector; see {@code ledger-core/docs/run/kafka.md}. */
package org.tallystick.kafka;
