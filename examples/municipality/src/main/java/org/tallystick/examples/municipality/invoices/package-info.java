/** Invoices and credit notes: billing, UBL output, and proof of acceptance by both sides. */
package org.tallystick.examples.municipality.invoices;
