/** Privileged operations that are restricted to the built-in contracts and the node. */
package org.tallystick.internal.common.contract;
