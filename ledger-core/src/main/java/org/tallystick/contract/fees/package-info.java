/** The built-in fee contract: fee parameters, and a base price that follows the load. */
@Experimental
@NullMarked
package org.tallystick.contract.fees;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
