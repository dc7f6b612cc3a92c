/** The officers' side of polls: drafts, the list of voters, letters and the end of that list. */
package org.tallystick.examples.municipality.polls;
