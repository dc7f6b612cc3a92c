/** Payments, refunds and a shop's sales. */
package org.tallystick.examples.municipality.till;
