/** What is agreed, done, billed and paid, and what waits. */
package org.tallystick.examples.municipality.overview;
