/** A made-up town with made-up people and a made-up bank: to look at, and to play a school year in. */
package org.tallystick.examples.municipality.demo;
