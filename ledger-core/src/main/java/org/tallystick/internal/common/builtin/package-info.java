/** The list of built-in contracts, which nodes and clients share. */
package org.tallystick.internal.common.builtin;
