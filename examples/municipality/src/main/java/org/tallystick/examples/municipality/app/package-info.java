/** Assembles the town's application from its parts. */
package org.tallystick.examples.municipality.app;
