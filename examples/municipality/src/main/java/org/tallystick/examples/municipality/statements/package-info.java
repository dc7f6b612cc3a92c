/** Work statements and credits. */
package org.tallystick.examples.municipality.statements;
