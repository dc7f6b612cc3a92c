/** The node: this package assembles, starts and stops it, and implements the API on the components in its subpackages. */
package org.tallystick.internal.node;
