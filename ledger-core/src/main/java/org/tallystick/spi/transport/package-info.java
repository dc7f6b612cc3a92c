/** The peer-to-peer transport SPI. The test kit has conformance tests for implementations. */
package org.tallystick.spi.transport;
