/** Runs queries over proven state, outside a node. */
package org.tallystick.internal.common.contract.proven;
