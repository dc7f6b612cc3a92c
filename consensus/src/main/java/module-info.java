/** The consensus engines {@code bft}, {@code poa} and {@code pow}, and a toolkit for further engines. */
module org.tallystick.consensus {
    requires transitive org.tallystick.core;

    exports org.tallystick.consensus.bft;
    exports org.tallystick.consensus.poa;
    exports org.tallystick.consensus.pow;
    exports org.tallystick.consensus.toolkit;
    exports org.tallystick.consensus.registry;

    uses org.tallystick.spi.consensus.ConsensusEngine;
}
