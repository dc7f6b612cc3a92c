package org.tallystick.testkit.sim;

/**
 * A network with uniform latency and unlimited bandwidth.
 *
 * @param minLatency the minimum latency, in nanoseconds
 * @param maxJitter the maximum jitter, in nanoseconds
 */
public record SimLatency(long minLatency, long maxJitter) implements SimProfile {
    /** One building. */
    public static final SimLatency LAN = new SimLatency(150_000, 250_000);

    /** One continent. */
    public static final SimLatency WAN = new SimLatency(15_000_000, 10_000_000);

    @Override
    public String text() {
        return "uniform:" + minLatency + "+" + maxJitter;
    }

    @Override
    public void apply(SimLink link, int from, int to) {
        link.setLatency(minLatency, maxJitter);
    }

    @Override
    public long oneWay(int from, int to) {
        return from == to ? 0 : minLatency + maxJitter / 2;
    }
}
