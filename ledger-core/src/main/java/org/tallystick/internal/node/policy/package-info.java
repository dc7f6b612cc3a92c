/** Chooses between fees, quotas and free transactions. */
package org.tallystick.internal.node.policy;
