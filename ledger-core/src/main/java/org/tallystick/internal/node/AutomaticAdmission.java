package org.tallystick.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Health;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.Call;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.client.AdmissionCalls;
import org.tallystick.internal.client.CallDeadline;
import org.tallystick.internal.client.SenderAdmission;
import org.tallystick.internal.common.runtime.Completion;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.execution.WritePermissions;
import org.tallystick.internal.node.GatekeeperAccounts.Gatekeeper;
import org.tallystick.internal.node.health.HealthReporter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.support.internal.Throwables;

/**
 * Admits the accounts that this node's application signs for to the node's own organisation, at their first write. Relayed
 * transactions never get here, since the node has none of their keys.
 *
 * <p>It keeps no record of who is admitted: every write reads that from the state. One round runs at a time, and admits the
 * accounts that arrived during the previous one, in batches. Thread-safe.
 */
final class AutomaticAdmission implements SenderAdmission {
    private static final int MAX_WAITING = 100_000;
    private static final int MAX_PER_ROUND = 512;
    private static final int MAX_PER_BATCH = BatchContract.MAX_CALLS / 2;
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final Duration MAX_VALIDITY = Duration.ofSeconds(60);

    private final LedgerNode ledger;
    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final HealthReporter healthReporter;
    private final Executor rounds;
    private final boolean hasMembers;
    private final AccountValidator senders;
    private final Map<AccountId, AdmissionRequest> waiting = new LinkedHashMap<>(); // guarded by this
    private boolean isRoundActive; // guarded by this

    AutomaticAdmission(LedgerNode ledger, LedgerParts ledgerParts) {
        this.ledger = ledger;
        this.context = ledgerParts.context;
        this.supervisor = ledgerParts.supervisor;
        this.healthReporter = ledgerParts.health;
        this.rounds = Completion.forLedgerSteps(context.callbacks);
        this.senders = new AccountValidator(() -> ledger.config().parameters(), /* membersOnly= */ true);
        Genesis genesis = supervisor.node().genesis();
        this.hasMembers = genesis.lists(MembersContract.ID) && genesis.lists(AccessContract.ID);
    }

    @Override
    public CompletableFuture<Void> beforeSending(SignedTransaction transaction, List<Signer> signers) {
        Transaction body = transaction.body();
        return admitIf(
                () -> !isAdmitted(body.sender()) && lacksOnlyAdmission(transaction),
                body.sender(),
                signers,
                body.validUntil());
    }

    @Override
    public CompletableFuture<Void> beforeDeposit(AccountId account, List<Signer> signers, long validUntil) {
        return admitIf(() -> !isAdmitted(account), account, signers, validUntil);
    }

    private CompletableFuture<Void> admitIf(
            BooleanSupplier isNeeded, AccountId account, List<Signer> signers, long validUntil) {
        try {
            if (hasMembers
                    && ProtocolRule.OWN_GATEKEEPERS.appliesTo(ledger.config().parameters())
                    && isNeeded.getAsBoolean()) {
                CallDeadline deadline = CallDeadline.between(
                        context.retryDelays().runtime(), ledger.now().toEpochMilli(), validUntil);
                return context.retryDelays()
                        .dispatcher()
                        .submit(() -> enqueue(new AdmissionRequest(account, signers, deadline)));
            }
            return CompletableFuture.completedFuture(null);
        } catch (RuntimeException unreadable) {
            return CompletableFuture.completedFuture(
                    null); // the write itself reports a node that is closed or has failed
        }
    }

    private synchronized CompletableFuture<Void> enqueue(AdmissionRequest request) {
        AdmissionRequest earlier = waiting.get(request.account);
        if (earlier != null && !earlier.done.isDone()) {
            if (request.deadline.remainingMillis() > earlier.deadline.remainingMillis()) {
                earlier.deadline = request.deadline;
            }
            return earlier.done;
        } else if (waiting.size() >= MAX_WAITING) {
            return CompletableFuture.failedFuture(
                    request.rejection(Reason.BUSY, "too many accounts are waiting for admission"));
        }
        waiting.put(request.account, request);
        if (!isRoundActive) {
            rounds.execute(this::runRound);
            isRoundActive = true;
        }
        return request.done;
    }

    private synchronized List<AdmissionRequest> nextRequests() {
        waiting.values().removeIf(request -> request.done.isDone());
        isRoundActive = !waiting.isEmpty();
        return waiting.values().stream().limit(MAX_PER_ROUND).toList();
    }

    /** Runs on a callback thread, since signers may block. A request ends when the state shows its account as admitted. */
    private void runRound() {
        List<AdmissionRequest> requests = nextRequests();
        if (!requests.isEmpty()) {
            var unused = CompletableFuture.completedFuture(requests)
                    .thenCompose(this::advance)
                    .whenCompleteAsync(
                            (advanced, failure) -> {
                                if (failure != null) {
                                    requests.forEach(
                                            request -> request.done.completeExceptionally(Throwables.unwrap(failure)));
                                }
                                runRound();
                            },
                            rounds);
        }
    }

    private CompletableFuture<?> advance(List<AdmissionRequest> requests) {
        List<AdmissionRequest> open =
                requests.stream().filter(request -> !settle(request)).toList();
        if (open.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Health health = healthReporter.healthOfNode();
        Optional<Gatekeeper> gatekeeper =
                ledger.service(GatekeeperAccounts.class).flatMap(accounts -> accounts.find(ledger));
        if (gatekeeper.isPresent()) {
            return admit(open, gatekeeper.get());
        } else if (health.isLive() && !health.isRunning()) { // its state may be behind
            return context.retryDelays().after(RETRY_DELAY).thenAccept(isOpen -> {
                if (!isOpen) {
                    throw new LedgerClosedException();
                }
            });
        }
        open.forEach(request -> reject(
                request,
                Reason.NOT_ADMITTED,
                "this node cannot admit it, since it has no account with the role gatekeeper for its own organisation. Ask a"
                        + " gatekeeper to send " + admitCall("ORGANISATION", request)
                        + ", or have the governors grant that role to this node's account (LedgerBuilder.gatekeeper)"));
        return CompletableFuture.completedFuture(null);
    }

    /** Ends a request that has succeeded or cannot continue, and returns whether it did. */
    private boolean settle(AdmissionRequest request) {
        if (isAdmitted(request.account)) {
            request.done.complete(null);
        } else if (request.failedAttempts == MAX_ATTEMPTS) {
            reject(request, Reason.NOT_ADMITTED, "this node has failed to admit it: " + request.lastFailure);
        } else if (request.deadline.hasPassed()) {
            reject(
                    request,
                    Reason.EXPIRED,
                    "the call expired before this node could admit it: "
                            + healthReporter.healthOfNode().describe());
        }
        return request.done.isDone();
    }

    private CompletableFuture<Void> admit(List<AdmissionRequest> requests, Gatekeeper gatekeeper) {
        String organisation = gatekeeper.organisation();
        List<List<AdmissionRequest>> batches = new ArrayList<>();
        List<AdmissionRequest> shared = new ArrayList<>();
        for (AdmissionRequest request : requests) {
            if (ledger.state().isRemoved(request.account).join()) {
                reject(
                        request,
                        Reason.NOT_ADMITTED,
                        "this node does not admit it again, since the governors or " + organisation
                                + " have removed it. To undo that, a gatekeeper sends "
                                + admitCall(organisation, request));
            } else if (request.failedAttempts > 0) {
                batches.add(List.of(request)); // one account must not fail the others again
            } else {
                shared.add(request);
            }
        }
        for (int first = 0; first < shared.size(); first += MAX_PER_BATCH) {
            batches.add(shared.subList(first, Math.min(shared.size(), first + MAX_PER_BATCH)));
        }
        return CompletableFuture.allOf(
                batches.stream().map(batch -> send(batch, gatekeeper)).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> send(List<AdmissionRequest> batch, Gatekeeper gatekeeper) {
        List<Call<?>> calls = new ArrayList<>();
        for (AdmissionRequest request : batch) {
            try {
                Optional<String> choice = MembersState.choiceOf(members(), request.account);
                long number = context.retryDelays().runtime().random().nextLong(Long.MAX_VALUE);
                calls.addAll(request.calls(ledger, gatekeeper, choice, number));
            } catch (RuntimeException unsigned) {
                request.done.completeExceptionally(unsigned);
            }
        }
        if (calls.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        long remaining = batch.stream()
                .mapToLong(request -> request.deadline.remainingMillis())
                .reduce(1, Math::max);
        Duration validity = Duration.ofMillis(Math.min(remaining, MAX_VALIDITY.toMillis()));
        return AdmissionCalls.send(gatekeeper.account().withValidity(validity), calls)
                .handle((result, failure) -> {
                    for (AdmissionRequest request : batch) {
                        request.failedAttempts++; // counts only if the account is still not admitted
                        request.lastFailure = failure == null
                                ? "it was removed at once"
                                : Throwables.unwrap(failure).getMessage();
                    }
                    return null;
                });
    }

    private static String admitCall(String organisation, AdmissionRequest request) {
        return "tallystick call members AdmitAccount organisation=" + organisation + " account=" + request.account;
    }

    private static void reject(AdmissionRequest request, Reason reason, String why) {
        request.done.completeExceptionally(request.rejection(reason, why));
    }

    private boolean isAdmitted(AccountId account) {
        return WritePermissions.isAdmitted(account, supervisor.node().chain().head());
    }

    /** False for a call that is exempt from admission, and for one with the wrong signers. */
    private boolean lacksOnlyAdmission(SignedTransaction transaction) {
        return senders.checkSender(transaction, supervisor.node().chain().head())
                .filter(Violation.NotAdmitted.class::isInstance)
                .isPresent();
    }

    private StateReader members() {
        return supervisor.node().chain().head().of(MembersContract.ID);
    }
}
