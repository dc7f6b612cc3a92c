/** A school year in the made-up town, with its mishaps and frauds, and books of its own to check the town's against. */
package org.tallystick.examples.municipality.demo.story;
