package org.tallystick.testkit.sim.byzantine;

import java.util.random.RandomGenerator;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.testkit.SimCrypto;

/** A Byzantine strategy. Stateless: runs may share an instance, and each incarnation of a node gets its own protocol. */
public interface ByzantineBehaviour {
    /** The stable name used in fault lists. */
    String name();

    /**
     * Creates the Byzantine protocol.
     *
     * @param honest the honest protocol, which may be used or ignored
     * @param context the engine's context
     * @param crypto also provides other validators' keys, to model signatures that an attacker could obtain, such as those for
     *     another chain
     * @param random the only source of randomness
     */
    ConsensusProtocol corrupt(
            ConsensusProtocol honest, EngineContext context, SimCrypto crypto, RandomGenerator random);
}
