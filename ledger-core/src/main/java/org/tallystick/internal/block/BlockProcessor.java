package org.tallystick.internal.block;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport.DivergedResults;
import org.tallystick.internal.block.BlockValidator.Form;
import org.tallystick.internal.block.BlockValidator.Verdict;
import org.tallystick.internal.chain.BlockTree;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.lifecycle.DurationMeter;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.LedgerThread;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Makes and checks blocks. Everything that touches the block tree, and every execution, happens on the ledger thread, on
 * which blocks also become final, so that a state never changes under an execution; signatures are checked beside it.
 */
public final class BlockProcessor {
    private static final long PATIENCE_MS = 1_000;
    private static final long PATIENCE_UNDER_LOAD_MS = 5_000;
    private static final int MAX_TRIED = 256;

    /** Bytes of blocks that are read ahead, the objects made of them not counted. */
    private static final long MAX_PREPARED_BYTES = 6 << 20;

    private final LedgerClock clock;
    private final LedgerThread ledgerThread;
    private final NodeLifecycle lifecycle;
    private final BlockTree tree;
    private final Mempool mempool;
    private final BlockValidator checks;
    private final TransactionValidator transactionChecks;
    private final ParallelSignatureVerifier signatures;
    private final BlockBuilder builder;
    private final DurationMeter executions;
    private final Function<Parameters, HeaderRule> rules;
    private final boolean judged;
    private final PreparedBlocks prepared = new PreparedBlocks(MAX_PREPARED_BYTES);
    private volatile Optional<Health.MissingVersion> needed = Optional.empty();
    private volatile Optional<DivergedResults> diverged = Optional.empty();

    public BlockProcessor(
            LedgerClock clock,
            LedgerThread ledgerThread,
            NodeLifecycle lifecycle,
            BlockTree tree,
            Mempool mempool,
            BlockValidator checks,
            TransactionValidator transactionChecks,
            ParallelSignatureVerifier signatures,
            BlockBuilder builder,
            Function<Parameters, HeaderRule> rules,
            boolean judged,
            DurationMeter executions) {
        this.executions = executions;
        this.clock = clock;
        this.ledgerThread = ledgerThread;
        this.lifecycle = lifecycle;
        this.tree = tree;
        this.mempool = mempool;
        this.checks = checks;
        this.transactionChecks = transactionChecks;
        this.signatures = signatures;
        this.builder = builder;
        this.rules = rules;
        this.judged = judged;
    }

    /** The last proposed block whose result is another here, if there was one; it need not be of the present height. */
    public Optional<DivergedResults> diverged() {
        return diverged;
    }

    /** The last version for lack of which a block could not be built or checked; it need not be of the present height. */
    public Optional<Health.MissingVersion> needed() {
        return needed;
    }

    private boolean canFollow(BlockState parent) {
        Optional<Health.MissingVersion> missing = checks.contracts().missingAfter(parent);
        if (missing.isPresent()) {
            needed = missing;
        }
        return missing.isEmpty();
    }

    /** Runs something on the ledger thread; what it throws makes the node fail. */
    public void onLedgerThread(Runnable task) {
        ledgerThread.execute(task);
    }

    /** Makes a block; the result goes to {@code done} on the ledger thread. */
    public void build(Effect.Build wanted, Consumer<EngineEvent.Built> done) {
        onLedgerThread(() -> {
            tree.find(wanted.parent()).filter(parent -> parent.height() == 0).ifPresent(this::requireVersions);
            Optional<BlockState> built = tree.find(wanted.parent())
                    .filter(this::canFollow)
                    .flatMap(parent -> executions.time(
                            () -> builder.build(parent, clock.host(), wanted.engineFields(), wanted.evenIfEmpty())));
            built.ifPresent(tree::add);
            done.accept(new EngineEvent.Built(
                    wanted.request(),
                    built.map(state -> new ProposedBlock(state.header(), state.hash(), state.body())),
                    built.map(BlockState::epochInfo)));
        });
    }

    /**
     * Executes some transactions that have waited long, as proposers may have excluded them for an Error of the contract:
     * then this node excludes them too, and informs their senders.
     */
    public void tryWaiting(Supplier<BlockState> head) {
        long patience = tree.transactionsInBlocks() == 0 ? PATIENCE_MS : PATIENCE_UNDER_LOAD_MS;
        List<List<EncodedTransaction>> late = mempool.overdue(clock.steady() - patience, MAX_TRIED);
        if (!late.isEmpty()) {
            onLedgerThread(() -> builder.tryOut(head.get(), clock.host(), late));
        }
    }

    /** Discards a block that is not final; its transactions go to {@code taker} on the ledger thread. */
    public void abandon(Hash block, Consumer<List<EncodedTransaction>> taker) {
        onLedgerThread(() -> tree.remove(block).ifPresent(state -> taker.accept(state.transactions())));
    }

    /**
     * Checks a block; the result goes to {@code done} on the ledger thread. A certified block that is executed to
     * another outcome makes the node fail.
     */
    public void check(ProposedBlock block, boolean isCertified, Consumer<CheckResult> done) {
        check(block, isCertified && judged, ledgerThread::execute, done);
    }

    /**
     * {@link #check} of a certified block, which does not wait until what is being written is: it must descend from that, or
     * nothing must be being written.
     */
    void checkBeside(ProposedBlock block, Consumer<CheckResult> done) {
        Optional<BlockState> parent = tree.find(block.header().parent());
        if (parent.flatMap(checks.contracts()::missingAfter).isPresent()) {
            onLedgerThread(() -> requireVersions(parent.get())); // once what is being written is stored
        } else {
            check(block, judged, ledgerThread::executeBeside, done);
        }
    }

    /** Stops the node if it cannot execute what follows a final block. */
    public void requireVersions(BlockState block) {
        checks.contracts()
                .missingAfter(block)
                .ifPresent(missing -> lifecycle.fail(new Failure.VersionMissing(missing)));
    }

    private void check(ProposedBlock block, boolean certified, Executor turn, Consumer<CheckResult> done) {
        turn.execute(() -> {
            Optional<BlockState> known = tree.find(block.hash());
            if (known.isPresent() && hasBody(known.get(), block)) {
                done.accept(timely(known.get(), certified));
                return;
            }
            Optional<BlockState> parent = tree.find(block.header().parent());
            // A parent that asks for a version which is missing here may yet be discarded; the node stops once it is
            // final.
            if (parent.isEmpty() || !canFollow(parent.get())) {
                done.accept(new CheckResult.UnknownParent());
                return;
            }
            LedgerConfig config = parent.get().epochInfo().config();
            Optional<String> breach = rules.apply(config.parameters())
                    .violation(config.validators(), parent.get().header(), block.header(), block.hash());
            if (breach.isPresent()) {
                done.accept(new CheckResult.Invalid(breach.get()));
                return;
            }
            Optional<PreparedBlocks.Prepared> ahead = prepared.take(block);
            Form form = ahead.isPresent()
                    ? checks.checkForm(block, parent.get(), ahead.get().transactions())
                    : checks.checkForm(block, parent.get(), mempool::withLeaves);
            if (form instanceof Form.Bad bad) {
                done.accept(new CheckResult.Invalid(bad.reason()));
            } else if (form instanceof Form.Read read) {
                if (ahead.isPresent()) {
                    ahead.get().good().thenAccept(good -> signaturesChecked(block, certified, read, good, turn, done));
                } else {
                    checkSignatures(block, certified, read, turn, done);
                }
            }
        });
    }

    /** The hash binds the header alone; a copy with another body is checked in full and rejected. */
    private static boolean hasBody(BlockState known, ProposedBlock copy) {
        return known.body().equals(copy.body());
    }

    private void checkSignatures(
            ProposedBlock block, boolean certified, Form.Read read, Executor turn, Consumer<CheckResult> done) {
        if (read.fresh().isEmpty()) {
            execute(block, certified, read.transactions(), done);
            return;
        }
        signatures.checkAll(
                read.fresh(),
                transactionChecks::allSignaturesGood,
                good -> signaturesChecked(block, certified, read, good, turn, done));
    }

    private void signaturesChecked(
            ProposedBlock block,
            boolean certified,
            Form.Read read,
            boolean good,
            Executor turn,
            Consumer<CheckResult> done) {
        turn.execute(() -> {
            if (good) {
                execute(block, certified, read.transactions(), done);
            } else {
                wrong(block, certified, "a transaction has a bad signature", done);
            }
        });
    }

    /**
     * Reads a block that is to be checked soon, and has its signatures verified ahead. Errors are reported when it is
     * checked.
     */
    void prepare(ProposedBlock block) {
        checks.transactionsOf(block).ifPresent(transactions -> {
            PreparedBlocks.Prepared ahead = prepared.put(block, transactions);
            signatures.checkAll(
                    transactions,
                    transactionChecks::allSignaturesGood,
                    good -> ahead.good().complete(good));
        });
    }

    private void execute(
            ProposedBlock block, boolean certified, List<EncodedTransaction> transactions, Consumer<CheckResult> done) {
        Optional<BlockState> known = tree.find(block.hash()); // two copies may have been on the way here
        if (known.isPresent() && hasBody(known.get(), block)) {
            done.accept(timely(known.get(), certified)); // one state a block: others may have been built on it
            return;
        }
        Optional<BlockState> parent = tree.find(block.header().parent()); // it may have been discarded meanwhile
        if (parent.isEmpty()) {
            done.accept(new CheckResult.UnknownParent());
            return;
        }
        Verdict verdict = executions.time(() -> checks.execute(block, parent.get(), transactions, certified));
        if (verdict instanceof Verdict.Good good) {
            tree.add(good.state());
            done.accept(timely(good.state(), certified));
        } else if (verdict instanceof Verdict.OtherOutcome other) {
            if (certified) {
                lifecycle.fail(
                        new Failure.Diverged(block.header().height(), other.what(), other.stated(), other.computed()));
            }
            ValidatorSet validators = parent.get().epochInfo().config().validators();
            validators
                    .indexOf(block.header().proposer())
                    .ifPresent(proposer -> diverged = Optional.of(new DivergedResults(
                            block.header().height(), validators.get(proposer).name(), other.what())));
            done.accept(new CheckResult.Invalid(
                    other.what() + " is stated as " + other.stated() + ", computed as " + other.computed()));
        } else if (verdict instanceof Verdict.ContractError error) {
            if (certified) { // else who made this block could stop every node with it
                lifecycle.fail(new Failure.ContractError(error.reason()));
            }
            done.accept(new CheckResult.Invalid(error.reason()));
        } else if (verdict instanceof Verdict.Bad bad) {
            wrong(block, certified, bad.reason(), done);
        }
    }

    /** The transactions are those of the header, so when a quorum accepted them this node differs from the others. */
    private void wrong(ProposedBlock block, boolean certified, String reason, Consumer<CheckResult> done) {
        if (certified) {
            Hash here = tree.find(block.header().parent())
                    .map(parent -> parent.tree().root())
                    .orElse(Hash.ZERO);
            lifecycle.fail(new Failure.Diverged(
                    block.header().height(),
                    "validity (" + reason + "); state root",
                    block.header().stateRoot(),
                    here));
        }
        done.accept(new CheckResult.Invalid(reason));
    }

    private CheckResult timely(BlockState state, boolean certified) {
        long parentTime = tree.find(state.header().parent())
                .map(parent -> parent.header().timestamp())
                .orElse(0L);
        long early = clock.tooEarly(state.header(), parentTime, certified);
        return early <= 0 ? new CheckResult.Valid(state.epochInfo()) : new CheckResult.Untimely(early);
    }
}
