/** Test support for this project and its plug-ins. Each subpackage holds one kind of utility. */
@NullMarked
package org.tallystick.testkit;

import org.jspecify.annotations.NullMarked;
