/** Flat-array indexes for tens of thousands of entries, which avoid the garbage collection cost of one object per entry. */
package org.tallystick.internal.index;
