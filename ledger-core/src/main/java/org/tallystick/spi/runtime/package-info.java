/** Injectable time, randomness, executors and meters. Only the node's own implementation accesses the real system resources. */
@NullMarked
package org.tallystick.spi.runtime;

import org.jspecify.annotations.NullMarked;
