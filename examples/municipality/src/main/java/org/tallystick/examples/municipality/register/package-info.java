/** The client of the population register, through the BRP API Personen. */
package org.tallystick.examples.municipality.register;
