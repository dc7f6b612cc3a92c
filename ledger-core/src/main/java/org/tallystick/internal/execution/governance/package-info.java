/** The rules of governance that involve other built-in contracts, and previews of proposals. */
package org.tallystick.internal.execution.governance;
