/** Invoices and credit notes: billing what is due, their UBL, and the proof that both sides accepted them. */
package org.tallystick.examples.municipality.invoices;
