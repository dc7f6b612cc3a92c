/** Contracts for release tests. They are in this package because classes in the core's packages cannot be deployed. */
package org.tallystick.testkit.fees;
