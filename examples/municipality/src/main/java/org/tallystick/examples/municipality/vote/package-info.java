/** The residents' voting page. */
package org.tallystick.examples.municipality.vote;
