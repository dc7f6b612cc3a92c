/** External suppliers, which do not run a node. */
package org.tallystick.examples.municipality.suppliers;
