/** The built-in fee contract: fee parameters, and a base price that follows the load. */
@Experimental
package org.tallystick.contract.fees;

import org.tallystick.support.Experimental;
