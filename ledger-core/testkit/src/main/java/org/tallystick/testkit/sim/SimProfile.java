package org.tallystick.testkit.sim;

/** The latency and bandwidth of a fault-free network. Stateless; runs may share an instance. */
public interface SimProfile {
    /** The profile's name and parameters, in the format that {@link org.tallystick.testkit.sim.scenario.ScenarioText} parses. */
    String text();

    /** Sets the delays of the one-way link between two machines. */
    void apply(SimLink link, int from, int to);

    /** The typical one-way latency of a small message in nanoseconds; 0 from a machine to itself. */
    long oneWay(int from, int to);

    /** A machine's outbound bandwidth in bytes per second; 0 for no limit. */
    default long bytesPerSecond() {
        return 0;
    }
}
