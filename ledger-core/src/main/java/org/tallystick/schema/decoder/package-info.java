/** Decodes and describes a contract's values from its schema, without the contract's classes. */
@NullMarked
package org.tallystick.schema.decoder;

import org.jspecify.annotations.NullMarked;
