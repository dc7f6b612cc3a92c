/** The public certificate verification page. */
package org.tallystick.examples.municipality.check;
