package org.tallystick.cli.internal.ledger;

import org.tallystick.api.ProofRequest;
import picocli.CommandLine.Option;

/** The option of the commands that write a proof for a verifier with a checkpoint. */
public final class LinkOption {
    @Option(names = "--link", paramLabel = "HEIGHT", description = "The height of the verifier's checkpoint.")
    private long[] links = {};

    /** Returns a request with these links. */
    public ProofRequest applyTo(ProofRequest request) {
        return request.linking(links);
    }
}
