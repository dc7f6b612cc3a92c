package org.tallystick.consensus.poa;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.consensus.internal.forkchoice.ForkContext;
import org.tallystick.consensus.internal.forkchoice.ForkTimers;
import org.tallystick.consensus.internal.forkchoice.ForkTree;
import org.tallystick.consensus.internal.forkchoice.Producer;
import org.tallystick.consensus.internal.forkchoice.SealedBlock;
import org.tallystick.consensus.internal.forkchoice.SignedHeader;
import org.tallystick.crypto.Signer;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;

/**
 * Seals blocks, immediately when in-turn and after a delay otherwise. Never seals a height twice, and does not seal while peers
 * may still report unknown blocks. Since a seal is irrevocable, a majority must first reproduce the block's result.
 */
final class Sealer implements Producer {
    private static final int SEAL = ForkTimers.FIRST_ENGINE_TIMER;
    private static final int SETTLE = ForkTimers.FIRST_ENGINE_TIMER + 1;
    private static final int PROPOSAL = ForkTimers.FIRST_ENGINE_TIMER + 2;
    private static final int MAX_DOUBLINGS = 20;

    /** Backup delays for which an authority with an empty journal waits for reported blocks. The report may be false. */
    private static final int MAX_REPORT_WAITS = 8;

    /** The head that a peer reports. */
    private record ReportedHead(Hash head, long height) {}

    private final ForkContext core;
    private final ForkTree tree;
    private final PoaRules rules;
    private final PoaSettings settings;
    private final PoaEquivocationDetector equivocationDetector;
    private final Map<Integer, Long> reportedHeights = new TreeMap<>(); // fresh reports, by authority
    private final Map<Integer, SignedHeader> highestSeals = new TreeMap<>(); // by authority
    private final Map<Integer, SignedHeader> highestProposals = new TreeMap<>(); // by authority
    private long watermarkHeight; // of the last seal that the watermark records
    private long missingSeal; // the height of the watermark while the store lacks that block, else 0
    private boolean hasWatermark; // whether it bounds the seals that the journal may lack
    private boolean isLossDeclared; // and nothing has been signed since
    private Role role = Role.OBSERVER;
    private final Map<NodeId, ReportedHead> awaited = new HashMap<>(); // newly connected peers and their reported heads
    private boolean settling;
    private boolean fixedSettling;
    private int settlings;
    private long settledRoot;
    private long highestReported;
    private int reportWaits;
    private Hash armedFor = Hash.ZERO; // the head for which the seal timer is armed
    private long armedRank;
    private Hash idleHead = Hash.ZERO; // the head on which there was nothing to build
    private Hash buildingOn; // null when nothing is being built
    private boolean hasNewWork; // since then
    private long request;
    private ProposedBlock proposal; // built and not sealed yet, or null
    private final BitSet acknowledgements = new BitSet(); // of the proposal, by authority
    private int timeouts; // of proposals on the current head

    Sealer(ForkContext core, PoaRules rules, PoaSettings settings) {
        this.core = core;
        this.tree = core.tree();
        this.rules = rules;
        this.settings = settings;
        this.equivocationDetector = new PoaEquivocationDetector(core);
    }

    @Override
    public void started(SigningWatermark stored) {
        if (core.self() < 0) {
            return;
        }
        role = core.validators().size() > 1 ? Role.CONFIRMING : Role.VALIDATOR;
        long journaled = core.own().unfinal().stream()
                .mapToLong(SealedBlock::height)
                .max()
                .orElse(0);
        SigningPosition watermark = stored.signed();
        hasWatermark = stored.isUnused() || watermark.isAfter(SigningPosition.NONE);
        isLossDeclared = stored.isLossJustDeclared();
        if (isLossDeclared) {
            core.own().lowerTo(Math.max(journaled, highestOwnSeal()));
        }
        watermarkHeight = watermark.view();
        core.own().raiseProposed(watermark.view() + watermark.step());
        if (journaled > watermark.view()) {
            raiseWatermark(journaled); // restored blocks are sent again
        } else if (journaled < watermark.view()) {
            missingSeal = watermark.view();
        }
        settle(true);
    }

    private long highestOwnSeal() {
        SignedHeader seal = highestSeals.get(core.self());
        return seal == null ? 0 : seal.header().height();
    }

    /** The step is the distance to the highest proposal. After a rollback of the store, it proves that proposal unsealed. */
    private void raiseWatermark(long sealedHeight) {
        watermarkHeight = sealedHeight;
        int step = (int) Math.min(Integer.MAX_VALUE, Math.max(0, core.own().highestProposed() - sealedHeight));
        core.out()
                .emit(new Effect.RaiseWatermark(
                        new SigningPosition(core.validators().epoch(), sealedHeight, step)));
    }

    /**
     * Resumes once the last sealed block is on the chain again, or its height is final. Merely sealing above it could finalize a
     * branch that conflicts with the lost blocks.
     */
    private void findMissingSeal() {
        if (missingSeal > 0
                && (tree.rootHeight() >= missingSeal
                        || tree.path(tree.headHash(), tree.rootHeight()).stream()
                                .anyMatch(block -> block.height() == missingSeal && isOwn(block)))) {
            core.own().raise(missingSeal);
            missingSeal = 0;
        }
    }

    private boolean isOwn(SealedBlock block) {
        return core.self() >= 0
                && block.header()
                        .proposer()
                        .equals(core.validators().get(core.self()).key());
    }

    /**
     * Suspends sealing for one backup delay, so that peers' blocks can arrive first.
     *
     * @param fixed whether the full delay must elapse; otherwise it ends once all awaited peers have reported
     */
    private void settle(boolean fixed) {
        settling = true;
        fixedSettling |= fixed;
        core.out().timer(SETTLE, settings.backupMs());
        discardProposal();
        disarm();
    }

    /** Suspensions between two final blocks are limited, or a peer could halt sealing by reconnecting repeatedly. */
    private void settleAgain(boolean fixed) {
        if (core.self() >= 0 && settlings < 4 * core.validators().size()) {
            settlings++;
            settle(fixed);
        }
    }

    @Override
    public void connected(NodeId peer) {
        if (core.validators().indexOf(peer).isPresent()) {
            awaited.put(peer, new ReportedHead(Hash.ZERO, Long.MAX_VALUE));
            settleAgain(false);
        }
    }

    /** All connected peers have reported their heads, and their blocks are known. */
    private void endSettling() {
        awaited.values().removeIf(reported -> reported.height() <= tree.rootHeight() || tree.knows(reported.head()));
        if (settling && !fixedSettling && awaited.isEmpty()) {
            settling = false;
            core.out().cancel(SETTLE);
        }
    }

    @Override
    public void onPeerHead(NodeId peer, Hash head, long height, boolean isFresh) {
        awaited.computeIfPresent(peer, (node, reported) -> new ReportedHead(head, height));
        core.validators().indexOf(peer).ifPresent(authority -> {
            if (isFresh && authority != core.self()) {
                reportedHeights.merge(authority, height, Math::min);
            }
        });
        if (role == Role.CONFIRMING && core.validators().indexOf(peer).isPresent()) {
            highestReported = Math.max(highestReported, height);
        }
    }

    @Override
    public void sealSeen(SealedBlock block) {
        equivocationDetector.seen(block);
        SignedHeader seal = new SignedHeader(block.header(), false, block.seal());
        core.validators()
                .indexOf(block.header().proposer())
                .ifPresent(authority -> highestSeals.merge(authority, seal, Sealer::higher));
        if (isOwn(block)) {
            core.own().raise(block.height()); // sealed by this authority, whatever its journal says
        }
    }

    @Override
    public void proposalSeen(NodeId peer, SignedHeader signed) {
        core.validators()
                .indexOf(peer)
                .ifPresent(authority -> highestProposals.merge(authority, signed, Sealer::higher));
    }

    private static SignedHeader higher(SignedHeader known, SignedHeader next) {
        return next.header().height() > known.header().height() ? next : known;
    }

    @Override
    public List<SignedHeader> signedBy(NodeId peer, long above) {
        int authority = core.validators().indexOf(peer).orElse(-1);
        return Stream.of(highestSeals.get(authority), highestProposals.get(authority))
                .filter(signed -> signed != null && signed.header().height() > above)
                .toList();
    }

    @Override
    public void lostSignature(long height) {
        if (!isLossDeclared) {
            core.own().raise(height);
        }
    }

    @Override
    public void onViolation(SealedBlock block) {
        equivocationDetector.onViolation(block);
    }

    @Override
    public void headChanged(boolean extended) {
        timeouts = 0;
        discardProposal();
        if (!extended) {
            settleAgain(true);
        }
        route();
    }

    private void route() {
        int n = core.validators().size();
        List<NodeId> next = new ArrayList<>();
        for (long height = tree.headHeight() + 1; height <= tree.headHeight() + 2; height++) {
            next.add(core.validators().get(PoaHeaderFields.inTurn(height, n)).node());
        }
        core.out().emit(new Effect.SetNextLeaders(next));
    }

    @Override
    public void workChanged() {
        idleHead = Hash.ZERO;
        hasNewWork = true;
    }

    /**
     * After each start, an authority catches up with enough others to form a majority. With an empty journal it may have sealed
     * any of their blocks, so it fetches them and seals only above them.
     */
    private void confirm() {
        if (role != Role.CONFIRMING || (settling && core.own().isEmpty())) {
            return;
        }
        if (missingReports() > 0) {
            return;
        }
        if (core.own().isEmpty()) {
            if (highestReported > tree.headHeight() && reportWaits < MAX_REPORT_WAITS) {
                reportWaits++;
                settle(true);
                return;
            }
            core.own().raise(tree.headHeight());
            core.own().confirm();
        }
        role = Role.VALIDATOR;
    }

    /** Whether this authority may have sealed final blocks of which it has no record. It then does not count itself. */
    private boolean lacksRecord() {
        return role == Role.CONFIRMING && core.own().isEmpty() && !hasWatermark;
    }

    private long missingReports() {
        int size = core.validators().size();
        int majority = PoaHeaderFields.span(size);
        int required = lacksRecord() ? Math.min(majority, size - 1) : majority - 1;
        return required
                - reportedHeights.keySet().stream().filter(this::hasReached).count();
    }

    private boolean hasReached(int authority) {
        return reportedHeights.getOrDefault(authority, Long.MAX_VALUE) <= tree.headHeight();
    }

    /** Whether transactions wait at a height that this authority skips, because it may have lost a seal there. */
    private boolean hasLostSeal() {
        return role == Role.VALIDATOR
                && core.readyTransactions() > 0
                && core.own().highest() > Math.max(tree.headHeight(), highestOwnSeal());
    }

    @Override
    public boolean canDeclareLoss() {
        return missingSeal > 0 || hasLostSeal() || (lacksRecord() && missingReports() > 0);
    }

    @Override
    public boolean isQuerying() {
        return role == Role.CONFIRMING;
    }

    @Override
    public void update() {
        if (settledRoot != tree.rootHeight()) {
            settledRoot = tree.rootHeight();
            settlings = 0;
        }
        endSettling();
        confirm();
        findMissingSeal();
        Optional<PoaHeaderFields> turn = role() == Role.VALIDATOR ? turn() : Optional.empty();
        int rank = turn.map(due -> due.rank(
                        tree.headHeight() + 1, core.self(), core.validators().size()))
                .orElse(-1);
        if (rank < 0
                || buildingOn != null
                || proposal != null
                || settling
                || tree.headHeight() + 1 <= core.own().highest()
                || !isWanted(turn.get())) {
            disarm();
        } else if (!armedFor.equals(tree.headHash())) {
            armedFor = tree.headHash();
            armedRank = rank;
            core.out().timer(SEAL, settings.periodMs() + armedRank * settings.backupMs());
        }
    }

    private Optional<PoaHeaderFields> turn() {
        return PoaHeaderFields.forChildOf(tree.headHeader(), core.validators());
    }

    private boolean isWanted(PoaHeaderFields turn) {
        return !idleHead.equals(tree.headHash())
                && (core.readyTransactions() > 0
                        || turn.mayBeEmpty(core.validators().size()));
    }

    private void disarm() {
        if (!armedFor.equals(Hash.ZERO)) {
            armedFor = Hash.ZERO;
            core.out().cancel(SEAL);
        }
    }

    @Override
    public void onTimer(int timer) {
        if (timer == SETTLE) {
            settling = false;
            fixedSettling = false;
            awaited.clear();
        } else if (timer == SEAL) {
            armedFor = Hash.ZERO;
            build();
        } else if (timer == PROPOSAL) {
            timeouts = Math.min(MAX_DOUBLINGS, timeouts + 1);
            discardProposal();
        } else {
            throw new IllegalArgumentException("timer " + timer + " was never set");
        }
    }

    private void build() {
        Optional<PoaHeaderFields> turn = turn();
        if (turn.isEmpty() || buildingOn != null) {
            return;
        }
        if (armedRank > 0) {
            core.out().emit(new Effect.RebroadcastPending()); // earlier authorities may lack the pending transactions
        }
        buildingOn = tree.headHash();
        hasNewWork = false;
        boolean empty = turn.get().mayBeEmpty(core.validators().size());
        core.out().emit(new Effect.Build(++request, buildingOn, turn.get().encode(), empty));
    }

    @Override
    public void built(EngineEvent.Built built) {
        Hash parent = buildingOn;
        if (parent == null || built.request() != request) {
            built.block().ifPresent(block -> core.out().emit(new Effect.DiscardBlock(block.hash())));
            return;
        }
        buildingOn = null;
        if (built.block().isEmpty()) {
            idleHead = hasNewWork ? Hash.ZERO : parent;
            return;
        }
        proposal = built.block().get();
        acknowledgements.clear();
        acknowledgements.set(core.self());
        if (isLate(proposal)) {
            discardProposal();
        } else if (proposal.header().transactionCount() == 0 || isAcknowledged()) {
            sealProposal();
        } else {
            core.propose(proposal, sign(proposal.header(), SignedHeader.proposalDigest(proposal.hash())));
            raiseWatermark(watermarkHeight);
            Parameters parameters = core.node().parameters();
            core.out()
                    .timer(
                            PROPOSAL,
                            Math.min(parameters.maxViewTimeoutMs(), (long) parameters.viewTimeoutMs() << timeouts));
        }
    }

    private boolean isLate(ProposedBlock block) {
        return !block.header().parent().equals(tree.headHash())
                || settling
                || block.header().height() <= core.own().highest();
    }

    private boolean isAcknowledged() {
        return acknowledgements.cardinality()
                >= PoaHeaderFields.span(core.validators().size());
    }

    @Override
    public void acknowledged(NodeId peer, Hash block) {
        if (proposal == null || !proposal.hash().equals(block)) {
            return;
        }
        core.validators().indexOf(peer).ifPresent(acknowledgements::set);
        if (isLate(proposal)) {
            discardProposal();
        } else if (isAcknowledged()) {
            sealProposal();
        }
    }

    @Override
    public void rejected(Hash block) {
        if (proposal != null && proposal.hash().equals(block)) {
            discardProposal();
        }
    }

    @Override
    public void disputed() {
        timeouts = 0; // more time does not help
    }

    private void discardProposal() {
        if (proposal != null) {
            core.out().emit(new Effect.DiscardBlock(takeProposal().hash()));
        }
    }

    private ProposedBlock takeProposal() {
        ProposedBlock block = proposal;
        proposal = null;
        core.out().cancel(PROPOSAL);
        return block;
    }

    private void sealProposal() {
        ProposedBlock block = takeProposal();
        SealedBlock sealed = new SealedBlock(block, sign(block.header(), block.hash()));
        equivocationDetector.seen(sealed);
        raiseWatermark(sealed.height());
        core.publish(sealed);
        tree.offerBuilt(sealed);
    }

    private Bytes sign(BlockHeader header, Hash digest) {
        isLossDeclared = false;
        Signer signer = core.node().signer().orElseThrow();
        return signer.sign(rules.sealMessage(header, digest));
    }

    @Override
    public Role role() {
        return missingSeal > 0 ? Role.BELOW_WATERMARK : role;
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.of(core.validators().get(dueAuthority()).node());
    }

    private int dueAuthority() {
        return PoaHeaderFields.inTurn(tree.headHeight() + 1, core.validators().size());
    }

    @Override
    public String detail() {
        if (missingSeal > 0) {
            return "its store is older than its signing watermark. It has sealed a block at height " + missingSeal
                    + " that is not on its chain";
        } else if (hasLostSeal()) {
            return "it has signed at height " + core.own().highest() + ", but neither its journal nor its signing"
                    + " watermark records whether it sealed that block. It seals again once another authority has sealed"
                    + " that height";
        } else if (canDeclareLoss()) {
            return "it has no record of its seals, and cannot tell a first start from a lost disk. So it does not count"
                    + " itself, and needs a report on later blocks from " + missingReports()
                    + " more of these validators: "
                    + IntStream.range(0, core.validators().size())
                            .filter(authority -> authority != core.self() && !hasReached(authority))
                            .mapToObj(authority ->
                                    core.validators().get(authority).name())
                            .collect(Collectors.joining(", "));
        }
        return "the next block is due from "
                + core.validators().get(dueAuthority()).name()
                + (core.own().highest() > tree.headHeight()
                        ? "; it may have sealed up to height " + core.own().highest()
                                + " before, and seals only above it"
                        : "")
                + (role == Role.CONFIRMING ? "; querying the other authorities for blocks that it sealed before" : "");
    }
}
