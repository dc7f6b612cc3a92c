/** The contract generator: terms, signatures, amendments, notice and transfer. */
package org.tallystick.examples.municipality.agreements;
