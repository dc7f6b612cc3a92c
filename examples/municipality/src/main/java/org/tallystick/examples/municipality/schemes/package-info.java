/** Beginning, changing and ending schemes. */
package org.tallystick.examples.municipality.schemes;
