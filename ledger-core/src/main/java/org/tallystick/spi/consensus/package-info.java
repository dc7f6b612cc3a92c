/** The consensus engine SPI: events in, effects out. Engines have no threads, clock, sockets or randomness. */
package org.tallystick.spi.consensus;
