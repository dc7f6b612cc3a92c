package org.tallystick.jackson;

/** Only the contract's table shows that this record belongs to it. */
record ShopStock(long items) {}
