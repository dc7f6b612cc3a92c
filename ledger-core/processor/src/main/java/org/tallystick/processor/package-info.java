/** Checks smart contracts while javac compiles them. Has no API: put the jar on the annotation processor path. */
package org.tallystick.processor;
