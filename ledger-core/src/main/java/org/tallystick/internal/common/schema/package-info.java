/** Schema-driven value encoding, binding to Java records, and schema evolution rules. */
package org.tallystick.internal.common.schema;
