/** The page on which a stranger checks a certificate. */
package org.tallystick.examples.municipality.check;
