/** Contract schemas and the canonical encoding of their records, independent of the declaring Java classes. */
@NullMarked
package org.tallystick.schema;

import org.jspecify.annotations.NullMarked;
