/** Contract schemas and the canonical encoding of their records, independent of the declaring Java classes. */
package org.tallystick.schema;
