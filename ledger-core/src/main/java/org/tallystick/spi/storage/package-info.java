/** The storage SPI for blocks, state and votes, with its durability guarantees. */
package org.tallystick.spi.storage;
