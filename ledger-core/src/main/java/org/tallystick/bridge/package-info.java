/** The built-in contract that follows other ledgers as a light client, and lets contracts accept their final events. */
@Experimental
package org.tallystick.bridge;

import org.tallystick.support.Experimental;
