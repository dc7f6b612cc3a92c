/** Derives a ledger's health from its node's components, and from what peers report about themselves. */
package org.tallystick.internal.node.health;
