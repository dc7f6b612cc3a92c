package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Keeper;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.RunDue;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.contract.DueQuery;
import org.tallystick.internal.query.PollingKeeper;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.schema.SchemaDecoder;

/**
 * The node's own keeper: makes the due calls of all contracts in force, and carries out delayed proposals. Thread-safe.
 *
 * <p>It knows contracts by their schemas only, and does not trust them. The account signs nothing but {@link RunDue}, which
 * lends the contract none of its authority, and the built-in {@link GovernanceContract.Execute}.
 */
public final class DueCallKeeper implements LedgerService {
    private static final int MAX_CALLS_A_ROUND = 32;
    private static final int MAX_PROBLEM_LENGTH = 300;

    /** Short, since a round waits for its calls, and one that no block takes holds up the others for so long. */
    private static final Duration VALIDITY = Duration.ofSeconds(20);

    /** The keeper leaves one of this many parts of each quota to the organisation's own calls. */
    private static final int RESERVED_PART = 4;

    private final Function<Ledger, AccountClient> accountOf;
    private final Duration every;
    private final Map<ContractId, String> problems = new ConcurrentSkipListMap<>();
    private final AtomicLong rounds = new AtomicLong();
    private final AtomicLong succeeded = new AtomicLong();
    private final AtomicLong overtaken = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile int due;
    private volatile LedgerNode ledger;
    private volatile Keeper polling;
    private AccountClient account; // guarded by this

    /**
     * Makes one for a node.
     *
     * @param accountOf asked when the first call is due, and again until it answers
     * @param every the mean pause between two rounds
     */
    public DueCallKeeper(Function<Ledger, AccountClient> accountOf, Duration every) {
        this.accountOf = accountOf;
        this.every = every;
    }

    @Override
    public void start(Ledger node) {
        ledger = (LedgerNode) node;
        polling = new PollingKeeper(this::send, MAX_CALLS_A_ROUND, every, this::dueCalls, this::count, ledger.pauses())
                .start();
    }

    private synchronized AccountClient account() {
        if (account == null) {
            account = accountOf.apply(ledger);
        }
        return account;
    }

    private CompletableFuture<? extends CallResult<?>> send(Call<?> call) {
        return account().call(call, VALIDITY);
    }

    private CompletableFuture<List<Call<?>>> dueCalls() {
        if (!ledger.isRunning()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Instant now = ledger.now();
        List<CompletableFuture<List<Call<?>>>> asked = new ArrayList<>();
        List<ContractId> served = new ArrayList<>();
        for (SchemaDecoder decoder : ledger.state().schemas().values()) {
            ContractId contract = decoder.schema().contract();
            Optional<CompletableFuture<List<Call<?>>>> calls = contract.equals(GovernanceContract.ID)
                    ? delayedProposals(now)
                    : DueQuery.of(decoder).map(query -> dueOf(contract, query, now));
            if (calls.isPresent()) {
                served.add(contract);
                asked.add(noteProblem(contract, calls.get()));
            }
        }
        problems.keySet().retainAll(served);
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        inTurns(asked.stream().map(CompletableFuture::join).toList()));
    }

    private Optional<CompletableFuture<List<Call<?>>>> delayedProposals(Instant now) {
        return ledger.config()
                .governance()
                .filter(governance -> governance.delayMs() > 0)
                .map(governance -> ledger.query(
                                new GovernanceContract.Due(now, ledger.head().height() + 1))
                        .thenApply(List::<Call<?>>copyOf));
    }

    private CompletableFuture<List<Call<?>>> dueOf(ContractId contract, DueQuery query, Instant now) {
        return ledger.state()
                .query(contract, query.request(now))
                .thenApply(answer -> wrap(contract, query, answer.resultOrThrow()))
                .thenCompose(calls -> calls.isEmpty()
                        ? CompletableFuture.completedFuture(calls)
                        : requireQuota(now).thenApply(enough -> calls));
    }

    private static List<Call<?>> wrap(ContractId contract, DueQuery query, Bytes answer) {
        try {
            return query.calls(answer).stream()
                    .<Call<?>>map(call -> new RunDue(contract.name(), call))
                    .toList();
        } catch (MalformedException e) {
            throw new LedgerException("its answer to Due cannot be read: " + e.getMessage(), e);
        }
    }

    /** A contract that always has something due must not use up what the organisation needs for its own calls. */
    private CompletableFuture<Void> requireQuota(Instant now) {
        if (!ledger.genesis().lists(MembersContract.ID)) {
            return CompletableFuture.completedFuture(null);
        }
        return ledger.query(new QuotaRecords.QuotaOf(account().id())).thenAccept(quotas -> {
            if (quotas.stream().map(use -> use.refilledAt(now)).anyMatch(DueCallKeeper::isLow)) {
                throw new LedgerException("less than a quarter of a quota of its account is left");
            }
        });
    }

    private static boolean isLow(QuotaUse use) {
        return use.bytesLeft() < use.quota().bytesPerDay() / RESERVED_PART
                || use.stateLeft() < use.quota().stateBytes() / RESERVED_PART;
    }

    /** What goes wrong with one contract, or with the account, becomes a warning; the other contracts are served. */
    private CompletableFuture<List<Call<?>>> noteProblem(ContractId contract, CompletableFuture<List<Call<?>>> asked) {
        return asked.thenApply(calls -> {
                    if (calls.isEmpty()) {
                        problems.remove(contract);
                    } else {
                        account(); // so that a missing key is reported here
                    }
                    return calls;
                })
                .exceptionally(fault -> {
                    note(contract, fault instanceof CompletionException ? fault.getCause() : fault);
                    return List.of();
                });
    }

    private void note(ContractId contract, Throwable problem) {
        problems.put(contract, SafeText.line(String.valueOf(problem.getMessage()), MAX_PROBLEM_LENGTH));
    }

    /** The first call of each contract, then the second of each; each round begins with another contract. */
    private List<Call<?>> inTurns(List<List<Call<?>>> byContract) {
        List<List<Call<?>>> queues = new ArrayList<>(byContract);
        queues.removeIf(List::isEmpty);
        Collections.rotate(queues, (int) rounds.getAndIncrement());
        List<Call<?>> calls = new ArrayList<>();
        int longest = queues.stream().mapToInt(List::size).max().orElse(0);
        for (int place = 0; place < longest; place++) {
            for (List<Call<?>> queue : queues) {
                if (place < queue.size()) {
                    calls.add(queue.get(place));
                }
            }
        }
        due = calls.size();
        return calls;
    }

    private void count(CallResult<?> result) {
        ContractId contract =
                result.call() instanceof RunDue run ? new ContractId(run.contract()) : GovernanceContract.ID;
        try {
            result.resultOrThrow();
            succeeded.incrementAndGet();
            problems.remove(contract);
        } catch (LedgerException e) {
            // An overtaken Execute has no reason of its own, and the proposal shows why it reverts otherwise.
            boolean isOvertaken = e instanceof RevertedException reverted
                    && (contract.equals(GovernanceContract.ID)
                            || reverted.reason().orElse(null) instanceof BatchContract.NotDue);
            (isOvertaken ? overtaken : failed).incrementAndGet();
            if (!isOvertaken) {
                note(contract, e);
            }
        }
    }

    @Override
    public List<String> warnings() {
        return problems.entrySet().stream()
                .map(problem -> "The keeper cannot make the due calls of " + problem.getKey() + ": "
                        + problem.getValue() + ". It tries again; mend the cause, or switch the keeper off.")
                .toList();
    }

    @Override
    public List<Metrics.Series> metrics() {
        return List.of(
                new Metrics.Series(
                        "tallystick_keeper_due_calls",
                        Metrics.MetricType.GAUGE,
                        "Calls that the keeper had to make in its last round",
                        "",
                        Map.of(),
                        due),
                calls("succeeded", succeeded),
                calls("overtaken", overtaken),
                calls("failed", failed));
    }

    private static Metrics.Series calls(String outcome, AtomicLong count) {
        return new Metrics.Series(
                "tallystick_keeper_calls_total",
                Metrics.MetricType.COUNTER,
                "Calls that the keeper has sent",
                "",
                Map.of("outcome", outcome),
                count.doubleValue());
    }

    @Override
    public void close() {
        if (polling != null) {
            polling.close();
        }
    }
}
