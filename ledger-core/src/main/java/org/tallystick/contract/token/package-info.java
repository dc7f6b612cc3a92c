/** The built-in token contract: accounts issue, transfer and burn assets, and grant allowances. */
@NullMarked
package org.tallystick.contract.token;

import org.jspecify.annotations.NullMarked;
