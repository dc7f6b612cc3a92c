/** The built-in contract for fees: their terms, and a base price that follows the load. */
package org.tallystick.contract.fees;
