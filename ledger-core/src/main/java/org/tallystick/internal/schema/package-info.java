/** The encoding of values by their schema, their binding to Java records, and the rules by which a schema may change. */
package org.tallystick.internal.schema;
