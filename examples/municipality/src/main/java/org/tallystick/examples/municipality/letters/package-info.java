/** Decision letters and their activation codes. */
package org.tallystick.examples.municipality.letters;
