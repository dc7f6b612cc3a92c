package org.tallystick.examples.municipality.demo.story;

import java.util.function.Consumer;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.proof.LightClient;

/**
 * Shared context of the certificates scenario.
 *
 * @param log gets a line for each event
 */
record CertificateScene(DemoTown town, CertificatePlan plan, Verdicts verdicts, Consumer<String> log) {
    /** Returns a third-party light client that has only the current trust file of the town's node. */
    LightClient lightClient() {
        return town.node(DemoTown.TOWN).trust().lightClient(new BftEngine()::finalityVerifier);
    }
}
