/** Built-in contract for role-based access control and the emergency stop. */
package org.tallystick.contract.access;
