/** The built-in token contract: accounts issue assets and transfer amounts up to their balance. */
@NullMarked
package org.tallystick.contract.token;

import org.jspecify.annotations.NullMarked;
