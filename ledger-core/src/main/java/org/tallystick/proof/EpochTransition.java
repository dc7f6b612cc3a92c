package org.tallystick.proof;

import java.util.Objects;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerConfig;

/**
 * An epoch transition: the certified last block of an epoch commits to the next configuration.
 *
 * @param last the header of the epoch's last block
 * @param certificate the finality certificate for exactly this block
 * @param next the next configuration, matching the hash in the header
 */
public record EpochTransition(BlockHeader last, Bytes certificate, LedgerConfig next) {
    public EpochTransition {
        Objects.requireNonNull(last, "last");
        Objects.requireNonNull(certificate, "certificate");
        Objects.requireNonNull(next, "next");
    }
}
