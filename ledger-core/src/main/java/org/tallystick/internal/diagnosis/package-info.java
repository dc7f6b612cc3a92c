/** Collects what nodes report about themselves, and derives the diagnosis. Nothing here is an input to consensus. */
package org.tallystick.internal.diagnosis;
