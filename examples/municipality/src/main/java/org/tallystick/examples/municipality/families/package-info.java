/** The office's lists, its households, and their erasure. */
package org.tallystick.examples.municipality.families;
