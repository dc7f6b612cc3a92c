/** Statements of work, and credits. */
package org.tallystick.examples.municipality.statements;
