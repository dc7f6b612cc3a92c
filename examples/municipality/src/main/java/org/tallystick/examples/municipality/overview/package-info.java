/** The overview of agreed, completed, billed and paid work, and of pending tasks. */
package org.tallystick.examples.municipality.overview;
