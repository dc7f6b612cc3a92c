/** The service that carries events and changes of validators from one ledger to another. */
package org.tallystick.bridge.relay;
