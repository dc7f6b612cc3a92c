/** Agreements between organisations that bill themselves: terms, statements of work, invoices and credit notes. */
package org.tallystick.contracts.agreement;
