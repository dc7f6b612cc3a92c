/** SEPA payment files, bank statements and reconciliation. All types are immutable. */
package org.tallystick.officefiles.bank;
