/** The texts and remedies of health findings. Any part of the node may use this package. */
package org.tallystick.internal.node.health.findings;
