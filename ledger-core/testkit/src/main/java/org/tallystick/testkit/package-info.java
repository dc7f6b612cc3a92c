/** Test support for this project and its plug-ins. Each subpackage holds one kind of utility. */
package org.tallystick.testkit;
