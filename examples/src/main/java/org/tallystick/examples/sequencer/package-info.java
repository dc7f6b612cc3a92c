/** Example of a third-party consensus engine in one class; see {@code docs/reference/engine-spi.md}. */
package org.tallystick.examples.sequencer;
