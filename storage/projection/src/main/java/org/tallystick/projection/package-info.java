/** Copies the contracts' tables and events into a SQL database; see {@link org.tallystick.projection.SqlProjection}. */
@NullMarked
package org.tallystick.projection;

import org.jspecify.annotations.NullMarked;
