/** The built-in contract for account keys: rotation, history, recovery by delegates, and encryption keys. */
@NullMarked
package org.tallystick.contract.accounts;

import org.jspecify.annotations.NullMarked;
