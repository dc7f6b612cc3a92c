/** Bank files and spreadsheet import. This package has the exception that both report. */
package org.tallystick.officefiles;
