/** Opens nodes and works on their stores. Start with {@link org.tallystick.api.bootstrap.LedgerBuilder}. */
@NullMarked
package org.tallystick.api.bootstrap;

import org.jspecify.annotations.NullMarked;
