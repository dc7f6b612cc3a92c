/** The notary: proof that documents existed. */
package org.tallystick.examples.municipality.notary;
