package org.tallystick.benchmarks.lab;

import picocli.CommandLine.Command;

/** The group of commands that measure and explore the consensus engines. */
@Command(
        name = "lab",
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs the production engines in a seeded simulator.",
        subcommands = {
            SimulateCommand.class,
            ExploreCommand.class,
            ConformCommand.class,
            AttachmentsCommand.class,
            WanCommand.class,
            CompareCommand.class,
            CalibrateCommand.class,
            SimplexCommand.class,
            LabClusterCommand.class
        },
        footer = "%nledger-core/docs/reference/simulator.md lists the networks, faults and checks.")
public final class Lab {
    private Lab() {}
}
