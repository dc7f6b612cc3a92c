/** Four-eyes approval: keyless accounts that act only on orders signed by two persons. */
package org.tallystick.contract.approvals;
