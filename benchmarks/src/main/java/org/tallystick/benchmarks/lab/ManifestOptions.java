package org.tallystick.benchmarks.lab;

import org.tallystick.benchmarks.DurationParser;
import picocli.CommandLine.Option;

/** The command-line options for a {@link Manifest}. */
final class ManifestOptions {
    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            defaultValue = "bft",
            description = "The consensus engine: bft, poa or pow. Default: ${DEFAULT-VALUE}.")
    private String engine;

    @Option(
            names = "--validators",
            paramLabel = "N",
            defaultValue = "4",
            description = "Number of validators. Default: ${DEFAULT-VALUE}.")
    private int validators;

    @Option(
            names = "--network",
            paramLabel = "NETWORK",
            defaultValue = "lan",
            description = "One of loopback, lan, wan, and uniform:MIN+EXTRA in nanoseconds. Default: ${DEFAULT-VALUE}.")
    private String network;

    @Option(
            names = "--faults",
            paramLabel = "FAULTS",
            defaultValue = "",
            description = "A list such as loss=0.2,crash=1,slow-disk=50@10s-20s. Default: none.")
    private String faults;

    @Option(
            names = "--load",
            paramLabel = "LOAD",
            defaultValue = "clients=32,pause=10ms",
            description =
                    "The number of clients and their pause between calls; node=own keeps each at one node. Default: ${DEFAULT-VALUE}.")
    private String load;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Seed of all randomness. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "Duration of the client load. Default: ${DEFAULT-VALUE}.")
    private String duration;

    @Option(
            names = "--view-timeout",
            paramLabel = "MILLIS",
            defaultValue = "0",
            description = "Timeout of a view. Default: one that suits the network.")
    private int viewTimeout;

    Manifest manifest() {
        return new Manifest(
                engine,
                validators,
                network,
                faults,
                LoadSpec.parse(load),
                seed,
                DurationParser.parse(duration),
                viewTimeout);
    }
}
