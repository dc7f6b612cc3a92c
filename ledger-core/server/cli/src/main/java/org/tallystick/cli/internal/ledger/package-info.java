/** The commands that use the ledger: calls, queries, logs, stores, history and attachments. */
package org.tallystick.cli.internal.ledger;
