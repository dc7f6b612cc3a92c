/** A contract in two versions, and a program that upgrades a ledger under load: {@code sh examples/upgrade.sh}. */
package org.tallystick.examples.upgrade;
