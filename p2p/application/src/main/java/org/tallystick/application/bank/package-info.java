/** Files for and from a bank: SEPA payment files, statements, and their reconciliation. All types are immutable. */
package org.tallystick.application.bank;
