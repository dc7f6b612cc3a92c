package org.tallystick.benchmarks.soak;

import org.tallystick.benchmarks.soak.hostile.HostileSoak;
import picocli.CommandLine;

/** What a node bears; see the subcommands. */
@CommandLine.Command(
        name = "soak",
        description = "What a node bears.",
        mixinStandardHelpOptions = true,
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
final class Soak {
    private Soak() {}

    /** Runs a subcommand; the exit status is 0 when what it checks held. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new Soak()).execute(args));
    }
}
