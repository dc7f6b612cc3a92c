/** What only the built-in contracts and the node may do. */
package org.tallystick.internal.contract;
