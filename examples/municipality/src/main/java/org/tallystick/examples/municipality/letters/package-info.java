/** The letters that tell a decision and give access to it. */
package org.tallystick.examples.municipality.letters;
