/** Outside suppliers, which have no node of their own. */
package org.tallystick.examples.municipality.suppliers;
