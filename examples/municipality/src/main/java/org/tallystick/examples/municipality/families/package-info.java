/** List imports, households and their erasure. */
package org.tallystick.examples.municipality.families;
