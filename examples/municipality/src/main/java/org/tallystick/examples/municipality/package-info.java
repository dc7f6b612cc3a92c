/** Kindpakket, Stadjerspas and school costs. All data is on the ledger or in attachments; the application keeps only indexes. */
package org.tallystick.examples.municipality;
