/** The peer-to-peer transport SPI. The test kit has conformance tests for implementations. */
@NullMarked
package org.tallystick.spi.transport;

import org.jspecify.annotations.NullMarked;
