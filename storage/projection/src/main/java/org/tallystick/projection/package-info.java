/** Copies the contracts' tables and events into a SQL database; see {@link org.tallystick.projection.SqlProjection}. */
package org.tallystick.projection;
