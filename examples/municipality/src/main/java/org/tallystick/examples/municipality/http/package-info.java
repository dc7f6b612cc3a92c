/** Shared code of the HTTP clients for the town's other systems. */
package org.tallystick.examples.municipality.http;
