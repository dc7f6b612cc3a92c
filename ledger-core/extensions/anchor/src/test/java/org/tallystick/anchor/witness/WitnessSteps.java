package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Drives a witness like the service does. Each step uses a new witness, so only the persisted state survives, as after a restart. */
final class WitnessSteps {
    private final Maker maker;
    private final Hash digest;
    Bytes state = Bytes.EMPTY;

    interface Maker {
        Witness make() throws IOException;
    }

    WitnessSteps(Maker maker, Hash digest) {
        this.maker = maker;
        this.digest = digest;
    }

    /** One step. */
    Progress step() throws IOException {
        try (Witness witness = maker.make()) {
            Progress progress = witness.advance(digest, state);
            if (progress instanceof Progress.Pending pending) {
                state = pending.state();
            }
            return progress;
        }
    }

    /** Steps until the witness requests a delay, and asserts that it is still pending. */
    void waits() throws IOException {
        assertThat(run()).isInstanceOf(Progress.Pending.class);
    }

    String fails() throws IOException {
        Progress progress = run();
        assertThat(progress).isInstanceOf(Progress.Failed.class);
        return ((Progress.Failed) progress).reason();
    }

    Progress.Stamped isFixed() throws IOException {
        Progress progress = run();
        assertThat(progress).isInstanceOf(Progress.Stamped.class);
        return (Progress.Stamped) progress;
    }

    private Progress run() throws IOException {
        Progress progress = step();
        return progress instanceof Progress.Pending pending && pending.pause().isZero() ? step() : progress;
    }
}
