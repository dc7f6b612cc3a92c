/** Approval by two: accounts without keys that act only on orders which two persons have signed. */
package org.tallystick.contract.approvals;
