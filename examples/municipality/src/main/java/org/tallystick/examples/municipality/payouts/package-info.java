/** Periods, payment files and bank statements. */
package org.tallystick.examples.municipality.payouts;
