/** Decodes and describes a contract's values from its schema, without the contract's classes. */
package org.tallystick.schema.decoder;
