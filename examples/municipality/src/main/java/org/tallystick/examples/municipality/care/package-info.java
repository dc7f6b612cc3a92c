/** The care log. */
package org.tallystick.examples.municipality.care;
