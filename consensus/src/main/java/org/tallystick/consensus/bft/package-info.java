/**
 * Byzantine fault tolerant consensus for a known validator set under partial synchrony, with one leader per view and immediate
 * finality.
 */
@NullMarked
package org.tallystick.consensus.bft;

import org.jspecify.annotations.NullMarked;
