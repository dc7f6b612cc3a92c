/** The service that relays events and validator set changes from one ledger to another. */
package org.tallystick.relay;
