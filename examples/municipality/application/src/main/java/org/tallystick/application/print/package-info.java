/**
 * The implementation of {@link org.tallystick.application.PrintService}, and the file format that a print service reads.
 * See {@code examples/municipality/docs/integrations.md}.
 */
package org.tallystick.application.print;
