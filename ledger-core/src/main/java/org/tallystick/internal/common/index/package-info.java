/** Compact indexes, which avoid the garbage collection cost of one object per entry: flat hash tables, and ranges of heights. */
package org.tallystick.internal.common.index;
