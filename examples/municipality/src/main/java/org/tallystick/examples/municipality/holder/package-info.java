/** What parents and adult holders do on their phones. */
package org.tallystick.examples.municipality.holder;
