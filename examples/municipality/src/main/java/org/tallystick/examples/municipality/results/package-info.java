/** The public poll results pages and their verifier. */
package org.tallystick.examples.municipality.results;
