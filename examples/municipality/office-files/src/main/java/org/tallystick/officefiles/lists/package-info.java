/** Spreadsheet import: CSV and xlsx parsing, column mapping and cell values. All types are immutable. */
package org.tallystick.officefiles.lists;
