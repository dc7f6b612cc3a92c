/** The built-in fee contract: fee parameters, and a base price that follows the load. */
package org.tallystick.contract.fees;
