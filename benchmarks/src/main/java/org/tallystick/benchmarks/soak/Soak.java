package org.tallystick.benchmarks.soak;

import org.tallystick.benchmarks.soak.hostile.HostileSoak;
import picocli.CommandLine;

/** The group of commands that put real nodes under long load, damage and attack. */
@CommandLine.Command(
        name = "soak",
        synopsisSubcommandLabel = "COMMAND",
        description = "Puts real nodes under long load, damage and attack.",
        subcommands = {
            Kills.class,
            Flips.class,
            DiskUse.class,
            Imports.class,
            Joins.class,
            Erasures.class,
            AttachmentSpeed.class,
            HostileSoak.class
        })
public final class Soak {
    private Soak() {}
}
