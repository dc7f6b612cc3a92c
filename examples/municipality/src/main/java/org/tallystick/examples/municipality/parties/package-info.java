/** An organisation's details and budgets. */
package org.tallystick.examples.municipality.parties;
