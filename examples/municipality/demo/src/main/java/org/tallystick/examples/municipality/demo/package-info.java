/** A demo town with synthetic people and a fake bank, for interactive use and for scenarios. */
package org.tallystick.examples.municipality.demo;
