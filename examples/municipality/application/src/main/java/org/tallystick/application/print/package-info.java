/**
 * The implementation of {@link org.tallystick.application.PrintService}, and the file format that a print service reads.
 * See {@code examples/municipality/docs/kit/print-service.md}.
 */
package org.tallystick.application.print;
