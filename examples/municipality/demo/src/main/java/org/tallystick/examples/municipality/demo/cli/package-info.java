/** The command that starts the demos and stories. */
package org.tallystick.examples.municipality.demo.cli;
