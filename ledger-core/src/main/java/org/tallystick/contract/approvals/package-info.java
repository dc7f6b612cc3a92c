/** Four-eyes approval: keyless accounts that act only on orders signed by two persons. */
@NullMarked
package org.tallystick.contract.approvals;

import org.jspecify.annotations.NullMarked;
