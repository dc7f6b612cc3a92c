/** Creating, changing and closing schemes. */
package org.tallystick.examples.municipality.schemes;
