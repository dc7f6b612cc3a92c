/** The storage SPI for blocks, state and votes, with its durability guarantees. */
@NullMarked
package org.tallystick.spi.storage;

import org.jspecify.annotations.NullMarked;
