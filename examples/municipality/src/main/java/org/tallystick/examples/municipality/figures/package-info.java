/** The officer's charts. */
package org.tallystick.examples.municipality.figures;
