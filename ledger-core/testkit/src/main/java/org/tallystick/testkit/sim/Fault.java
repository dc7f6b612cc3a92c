package org.tallystick.testkit.sim;

/**
 * A temporary fault that the simulator can inject. Stateless: the state of each injection is in the {@link FaultInjection}, so
 * an instance can be reused.
 */
public interface Fault {
    /** The stable name used in the catalogue. */
    String name();

    /** Returns the fault's intensity parameter, or 0 if it has none. */
    default double value() {
        return 0;
    }

    /** Starts the fault. */
    default void start(FaultInjection injection) {}

    /** Ends the fault, undoing its effects as far as possible. Called once, including when the run heals all faults. */
    default void end(FaultInjection injection) {}

    /** Whether it affects links, which are then reconfigured whenever any fault starts or ends. */
    default boolean isNetworkFault() {
        return false;
    }

    /** Applies a network fault to one direction between two machines. */
    default void applyToLink(FaultInjection injection, int from, int to, SimLink link) {}
}
