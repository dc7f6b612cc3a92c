/** The public pages with the results of polls, and their verifier. */
package org.tallystick.examples.municipality.results;
