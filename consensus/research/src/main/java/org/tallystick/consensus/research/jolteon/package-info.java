/** Jolteon, as a baseline for research. Not for production. */
package org.tallystick.consensus.research.jolteon;
