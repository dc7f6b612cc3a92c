/** Residents' applications for benefits: evidence, decisions and objections. */
package org.tallystick.examples.municipality.applications;
