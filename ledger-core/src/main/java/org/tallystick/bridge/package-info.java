/** The built-in contract that follows other ledgers as a light client, and lets contracts accept their final events. */
@Experimental
@NullMarked
package org.tallystick.bridge;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
