/** Agreements between organisations with automatic invoicing: terms, work statements, invoices and credit notes. */
package org.tallystick.contracts.agreement;
