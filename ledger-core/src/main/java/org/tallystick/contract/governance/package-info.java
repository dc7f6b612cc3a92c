/** The built-in governance contract, with the encodings that third parties need to read and verify its decisions. */
@NullMarked
package org.tallystick.contract.governance;

import org.jspecify.annotations.NullMarked;
