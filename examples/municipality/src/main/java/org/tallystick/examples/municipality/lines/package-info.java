/** The lines of work statements, which timesheets and care bills provide. */
package org.tallystick.examples.municipality.lines;
