package org.tallystick.consensus.toolkit;

import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.consensus.ViewId;

/** Has the node build a block when the rules ask for one and the ledger has work. One request is in flight at a time. */
final class BlockProducer {

    /** What the ledger needs from a leader. */
    enum Demand {
        NONE,
        TRANSACTIONS,
        ANY_BLOCK
    }

    private record Request(long id, ViewId view, Hash parent, Demand demand, long mempoolVersion) {}

    private final PendingBlocks pendingBlocks;
    private final Consumer<Effect> effects;
    private Demand demand = Demand.NONE;
    private long mempoolVersion;
    private Request last = new Request(0, ViewId.of(0), Hash.ZERO, Demand.NONE, 0);
    private boolean isBuilding;
    private Optional<ProposedBlock> result = Optional.empty();

    BlockProducer(PendingBlocks pendingBlocks, Consumer<Effect> effects) {
        this.pendingBlocks = pendingBlocks;
        this.effects = effects;
    }

    void setDemand(Demand current) {
        demand = current;
    }

    void onNewTransactions() {
        mempoolVersion++;
    }

    boolean isBuilding() {
        return isBuilding;
    }

    Optional<ProposedBlock> build(ViewId view, Hash parent, boolean mayBeEmpty) {
        if (isBuilding) {
            return Optional.empty();
        }
        boolean isRepeated = last.view().equals(view) && last.parent().equals(parent);
        if (isRepeated && result.isPresent()) {
            return result.filter(block -> pendingBlocks.find(block.hash()).isPresent());
        }
        Demand wanted = demand == Demand.ANY_BLOCK && !mayBeEmpty ? Demand.TRANSACTIONS : demand;
        boolean wouldFailAgain = isRepeated && last.demand() == wanted && last.mempoolVersion() == mempoolVersion;
        if (wanted != Demand.NONE && !wouldFailAgain && pendingBlocks.isExecuted(parent, false)) {
            last = new Request(last.id() + 1, view, parent, wanted, mempoolVersion);
            isBuilding = true;
            effects.accept(
                    new Effect.Build(last.id(), parent, AbstractEngine.engineFields(view), wanted == Demand.ANY_BLOCK));
        }
        return Optional.empty();
    }

    void onBuilt(EngineEvent.Built built) {
        if (isBuilding && built.request() == last.id()) {
            isBuilding = false;
            result = built.block();
            result.ifPresent(block -> pendingBlocks.addTrusted(block, true));
        }
    }
}
