package org.tallystick.spi.consensus;

import java.util.Objects;
import org.tallystick.model.LedgerConfig;
import org.tallystick.support.Experimental;

/**
 * The configuration and epoch boundary that apply after a given block. They depend only on that block and its ancestors, so all
 * nodes agree on them.
 *
 * @param config the validators and parameters for the next block
 * @param boundary the height of the epoch's last block if a change is approved and that height is still ahead, otherwise 0. The
 *     engine must produce empty blocks up to that height
 */
@Experimental
public record EpochInfo(LedgerConfig config, long boundary) {
    public EpochInfo {
        Objects.requireNonNull(config, "config");
    }

    /** Whether the remaining blocks up to the epoch boundary are empty padding. */
    public boolean isEnding() {
        return boundary != 0;
    }
}
