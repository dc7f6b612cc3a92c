/** Injectable time, randomness, executors and meters. Only the node's own implementation accesses the real system resources. */
package org.tallystick.spi.runtime;
