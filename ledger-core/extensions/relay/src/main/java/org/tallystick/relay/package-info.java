/** The service that relays events and validator set changes from one ledger to another. */
@NullMarked
package org.tallystick.relay;

import org.jspecify.annotations.NullMarked;
