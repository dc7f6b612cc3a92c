/** The built-in {@code batch} contract: atomic batches and scheduled calls. */
@NullMarked
package org.tallystick.contract.batch;

import org.jspecify.annotations.NullMarked;
