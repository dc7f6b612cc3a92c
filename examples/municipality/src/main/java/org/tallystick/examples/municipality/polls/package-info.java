/** Poll administration: drafts, the voter list, letters and erasure of the list. */
package org.tallystick.examples.municipality.polls;
