/**
 * The implementation of {@link org.tallystick.application.PrintService}, and the file format that a print service reads.
 * See {@code ledger-core/docs/reference/print-service.md}.
 */
package org.tallystick.application.print;
