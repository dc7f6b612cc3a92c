/** End-to-end scenarios for the demo town, with failures, fraud attempts and independent shadow accounts. */
package org.tallystick.examples.municipality.demo.story;
