/** The particulars and budgets of an organisation. */
package org.tallystick.examples.municipality.parties;
