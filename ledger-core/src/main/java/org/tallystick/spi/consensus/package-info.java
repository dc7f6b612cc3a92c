/** The consensus engine SPI: events in, effects out. Engines have no threads, clock, sockets or randomness. */
@NullMarked
package org.tallystick.spi.consensus;

import org.jspecify.annotations.NullMarked;
