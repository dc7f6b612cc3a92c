package org.tallystick.examples.municipality.demo.story;

import java.util.function.Consumer;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.proof.LightClient;

/**
 * What the parts of the story of papers share.
 *
 * @param log gets a line for each event
 */
record PapersScene(MadeUpTown town, PapersPlan plan, Verdicts verdicts, Consumer<String> log) {
    /** A stranger's verifier, which trusts nothing but the genesis. */
    LightClient stranger() {
        return LightClient.of(town.ledger().genesis(), new BftEngine()::finalityVerifier);
    }
}
