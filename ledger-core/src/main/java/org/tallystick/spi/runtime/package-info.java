/**
 * Time, randomness, executors and meters as injected services. Only the node's own implementation touches the real ones.
 */
package org.tallystick.spi.runtime;
