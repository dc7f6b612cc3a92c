/** The page on which a resident votes. */
package org.tallystick.examples.municipality.vote;
