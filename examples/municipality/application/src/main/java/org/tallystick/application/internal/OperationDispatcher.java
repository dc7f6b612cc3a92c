package org.tallystick.application.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Access;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.EnterWrite;
import org.tallystick.application.DossierContract.EnteredAs;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.DossierContract.IntentId;
import org.tallystick.application.DossierContract.MarkReceived;
import org.tallystick.application.DossierContract.ReceivedAs;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.SignedInResident;
import org.tallystick.application.Staff;
import org.tallystick.application.internal.ApplicationDefinition.RegisteredOperation;
import org.tallystick.application.internal.CallerTransactionQuotas.OperationUser;
import org.tallystick.application.internal.DossierWriter.Filer;
import org.tallystick.application.internal.FilingQuotas.FilingPayer;
import org.tallystick.application.internal.FilingQuotas.KnownPayer;
import org.tallystick.application.internal.FilingQuotas.StaffPayer;
import org.tallystick.application.internal.FilingQuotas.UnknownPayer;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.gateway.WebApplication.SignedInCaller;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/** Dispatches a request: applies limits and access checks, runs the handler and updates the journal. Thread-safe; blocks. */
final class OperationDispatcher {
    /**
     * The caller and, if enrolled, the person who owns its key. The name is loaded lazily. Enrolment is irrevocable, so it only
     * determines whether a key is journalled.
     *
     * @param isStaff whether an enrolled key currently has a role; all staff privileges depend on this
     */
    private record Caller(RunningKit kit, AccountId caller, List<String> origin, Optional<Hash> person, boolean isStaff)
            implements Request {
        @Override
        public Optional<Staff> staff() {
            return person.map(known -> kit.staff(kit.organisation(), known));
        }

        @Override
        public SignedInResident resident() {
            return kit.residents().signedIn(caller).orElseThrow(() -> Operation.rejection("NotAllowed"));
        }

        boolean isEnrolled() {
            return person.isPresent();
        }

        /** An access rule or a handler may have seen an enrolment that came after the request. */
        Caller withCurrentEnrolment() {
            return isEnrolled() ? this : new Caller(kit, caller, origin, kit.personOf(caller), isStaff);
        }
    }

    /** Total calls per minute for keys that a rule accepts; only bounds the size of the counter table. */
    private static final int MAX_KNOWN_CALLS_PER_MINUTE = 100_000;

    private static final int MAX_SMALL_JSON = 8 << 10;

    private static final int PUBLIC_WORKERS = 24;
    private static final int KNOWN_CALLER_WORKERS = 24;
    private static final int ADMITTED_WORKERS = 32;

    /** Workers reserved for staff, who may also use any other worker. */
    private static final int STAFF_WORKERS = 8;

    static final int WORKERS = PUBLIC_WORKERS + KNOWN_CALLER_WORKERS + ADMITTED_WORKERS + STAFF_WORKERS;

    private final RunningKit kit;
    private final PersonBulkhead personBulkhead = new PersonBulkhead(ApplicationService.MAX_WORKERS_PER_KEY);
    private final PublicBulkhead publicBulkhead = new PublicBulkhead(PUBLIC_WORKERS, KNOWN_CALLER_WORKERS);
    private final AdmittedBulkhead admittedBulkhead;
    private final Predicate<AccountId> hasStaffRole;
    private final Predicate<AccountId> isKnownCaller;
    private final IntentVerifier intents = new IntentVerifier();
    private final IdempotencyCache recent = new IdempotencyCache();
    private final ReadJournal readJournal;
    private final CallerTransactionQuotas transactionQuotas;
    private final CallerLocks parseLocks = new CallerLocks();
    private final CallerLocks handlerLocks = new CallerLocks();
    private final Map<String, OperationRateLimiter> limits = new ConcurrentHashMap<>();
    private final Map<String, OperationRateLimiter> knownCallerLimits = new ConcurrentHashMap<>();
    private final Map<String, OriginPermits> concurrencyLimits = new ConcurrentHashMap<>();

    OperationDispatcher(
            RunningKit kit, Predicate<AccountId> hasStaffRole, Predicate<AccountId> isKnownCaller, Executor workers) {
        this.kit = kit;
        this.hasStaffRole = hasStaffRole;
        this.isKnownCaller = isKnownCaller;
        this.admittedBulkhead = new AdmittedBulkhead(ADMITTED_WORKERS, workers);
        this.readJournal = new ReadJournal(kit.link());
        this.transactionQuotas = new CallerTransactionQuotas(kit.link()::quotaLeft);
    }

    IdempotencyCache recent() {
        return recent;
    }

    /**
     * The returned future is already complete unless the request is a long poll, is queued for a slot, or retries an in-flight
     * write. Exceptions are safe for the gateway to send as they are.
     */
    CompletableFuture<Bytes> dispatch(RegisteredOperation operation, SignedInCaller from, Bytes json) {
        return whileInSync(operation, () -> {
            AccountId account = from.account();
            Optional<Hash> person = kit.personOf(account);
            Caller caller =
                    new Caller(kit, account, from.origin(), person, person.isPresent() && hasStaffRole.test(account));
            Supplier<CompletableFuture<Bytes>> work = () -> withConcurrencyLimit(operation, caller, json);
            if (caller.isStaff()) {
                return personBulkhead.serve(caller.person().orElseThrow(), work);
            }
            return isAdmitted(account)
                    // the request may have been queued
                    ? admittedBulkhead.serve(account, () -> whileInSync(operation, work))
                    : publicBulkhead.serve(from.origin(), () -> isKnownCaller.test(account), work);
        });
    }

    private CompletableFuture<Bytes> whileInSync(
            RegisteredOperation operation, Supplier<CompletableFuture<Bytes>> work) {
        if (!kit.ledger().health().isRunning()) { // stale state could cause a wrong rejection
            throw new LedgerBusyException("the node is not in sync with the network");
        }
        try {
            return work.get();
        } catch (LedgerException e) { // from the checks, for example while the service key is unavailable
            throw kit.exceptionMapper().forCaller(operation.name(), e, /* isStaff= */ false);
        }
    }

    private CompletableFuture<Bytes> withConcurrencyLimit(RegisteredOperation operation, Caller caller, Bytes json) {
        Supplier<CompletableFuture<Bytes>> work =
                () -> operation.isWrite() ? write(operation, caller, json) : read(operation, caller, json);
        int maxConcurrent = operation.access().maxConcurrent();
        if (maxConcurrent == 0) {
            return work.get();
        }
        OriginPermits ofOperation =
                concurrencyLimits.computeIfAbsent(operation.name(), name -> new OriginPermits(maxConcurrent));
        if (!ofOperation.tryAcquire(caller.origin())) {
            throw new LedgerBusyException("too many concurrent calls of this operation");
        }
        return ofOperation.runAndRelease(caller.origin(), work);
    }

    private boolean isAdmitted(AccountId account) {
        return kit.ledger().genesis().lists(MembersContract.ID)
                && kit.query(new OrganisationOf(account)).equals(Optional.of(kit.organisation()));
    }

    private CompletableFuture<Bytes> read(RegisteredOperation operation, Caller caller, Bytes json) {
        admit(operation, caller);
        Object payload = parse(operation.type(), json.toUtf8(), caller);
        return guarded(operation, caller, () -> {
            Set<Hash> seen = new LinkedHashSet<>();
            CompletableFuture<Bytes> response = journallingRejection(
                    operation,
                    caller,
                    seen,
                    () -> sequentially(operation, caller, () -> run(operation, payload, caller, seen)));
            journalReads(operation, caller, seen);
            return response;
        });
    }

    /** Returns whether a rule accepts the caller; otherwise the caller is admitted under public access. */
    private boolean admit(RegisteredOperation operation, Caller caller) {
        Access access = operation.access();
        boolean isKnown = guarded(operation, caller, () -> access.accepts(kit, caller.caller()));
        if (!isKnown) {
            Operation.require(access.perMinute() > 0, "NotAllowed");
            limits.computeIfAbsent(operation.name(), name -> new OperationRateLimiter(access.perMinute()))
                    .admit(caller.caller(), caller.origin(), kit.hostTime());
        } else if (access.perCaller() > 0) {
            knownCallerLimits
                    .computeIfAbsent(
                            operation.name(),
                            name -> new OperationRateLimiter(MAX_KNOWN_CALLS_PER_MINUTE, access.perCaller()))
                    .admit(caller.caller(), caller.origin(), kit.hostTime());
        }
        return isKnown;
    }

    /** A retry is served before the access rule is evaluated: the first attempt may have removed the caller's permission. */
    private CompletableFuture<Bytes> write(RegisteredOperation operation, Caller caller, Bytes json) {
        SignedWrite write = (SignedWrite) parse(SignedWrite.class, json.toUtf8(), caller);
        Intent intent = write.intent(kit.organisation(), operation.name());
        IntentId id = new IntentId(caller.caller(), intent.number());
        Optional<CompletableFuture<Bytes>> earlier = recent.find(id, intent);
        if (earlier.isEmpty()) {
            IntentVerifier.requireInTime(intent.validUntil(), kit.now());
            requireUnused(id, intent);
        }
        boolean isKnown = earlier.isEmpty() && admit(operation, caller);
        Signed<Intent> signed = intents.require(
                kit.ledger().chainId(),
                caller.caller(),
                ServiceAccount.await(kit.ledger().state().keys(caller.caller())),
                intent,
                write.signatures());
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Object payload = parse(operation.type(), write.body(), caller);
        Caller present = caller.withCurrentEnrolment();
        return recent.runOnce(
                id,
                intent,
                () -> guarded(operation, present, () -> execute(operation, payload, present, signed, isKnown)));
    }

    /** Checks both markers, since a key can become staff between two attempts. */
    private void requireUnused(IntentId id, Intent intent) {
        MarkReceived mark = markerOf(id, intent);
        Optional<Boolean> isSame = kit.query(new EnteredAs(id))
                .map(intent.request()::equals)
                .or(() -> kit.query(new ReceivedAs(mark.token())).map(mark.request()::equals));
        if (isSame.isPresent()) {
            throw Operation.rejection(isSame.get() ? "AlreadyReceived" : "NumberUsed");
        }
    }

    private MarkReceived markerOf(IntentId id, Intent intent) {
        return new MarkReceived(
                new DossierId(kit.organisation(), kit.secret("kit token " + TypedJson.write(id))),
                kit.secret("kit request " + TypedJson.write(intent)));
    }

    /**
     * A write by staff, or by an enrolled key that a rule accepts, is journalled even if it sends nothing else. Other callers'
     * writes need a marker only if they have an effect.
     */
    private Bytes execute(
            RegisteredOperation operation, Object payload, Caller caller, Signed<Intent> signed, boolean isKnown) {
        FilingPayer payer = payerOf(caller);
        List<String> unknownCallerOrigin =
                payer instanceof UnknownPayer unknownPayer ? unknownPayer.origin() : List.of();
        OperationUser user = new OperationUser(caller.caller(), unknownCallerOrigin, operation.name());
        Operation.require(caller.isStaff() || transactionQuotas.hasCapacity(user, kit.hostTime()), "TooMuchToday");
        IntentId id = new IntentId(caller.caller(), signed.statement().number());
        Set<Hash> seen = new LinkedHashSet<>();
        List<Hash> named = new ArrayList<>();
        Supplier<Call<?>> entry = () -> {
            named.clear();
            seen.stream().limit(DossierContract.MAX_BATCH).forEach(named::add);
            return new EnterWrite(signed, List.copyOf(named));
        };
        Supplier<Call<?>> mark =
                () -> caller.withCurrentEnrolment().isEnrolled() ? entry.get() : markerOf(id, signed.statement());
        LongConsumer charged = caller.isStaff() ? bytes -> {} : bytes -> transactionQuotas.charge(user, bytes);
        ServiceTransactions transactions = new ServiceTransactions(kit.link(), Optional.of(mark), charged);
        Optional<AccountId> nonStaffCaller = caller.isStaff() ? Optional.empty() : Optional.of(caller.caller());
        Filer filer = new Filer(transactions, caller.person().map(person -> id), nonStaffCaller, Optional.of(payer));
        Request request = new SignedRequest(kit, caller, filer);
        Bytes response = journallingRejection(
                        operation,
                        caller,
                        seen,
                        () -> sequentially(operation, caller, () -> run(operation, payload, request, seen)))
                .join();
        if (caller.isEnrolled() && (caller.isStaff() || isKnown)) {
            transactions.send(List.of());
        }
        named.forEach(seen::remove);
        journalReads(operation, caller, seen);
        return response;
    }

    private void journalReads(RegisteredOperation operation, Caller caller, Set<Hash> seen) {
        if (!seen.isEmpty() && caller.withCurrentEnrolment().isEnrolled()) {
            readJournal.recordReads(caller.caller(), operation.name(), seen);
        }
    }

    private FilingPayer payerOf(Caller caller) {
        AccountId key = caller.caller();
        if (caller.isStaff()) {
            return new StaffPayer(caller.person().orElseThrow());
        }
        return isAdmitted(key) || isKnownCaller.test(key)
                ? new KnownPayer(key)
                : new UnknownPayer(key, caller.origin());
    }

    /**
     * A rejection can disclose dossier content, such as who owns a number, so staff receive it only after their reads are
     * journalled.
     */
    private <T> T journallingRejection(
            RegisteredOperation operation, Caller caller, Set<Hash> seen, Supplier<T> handler) {
        try {
            return handler.get();
        } catch (RuntimeException e) {
            if (!(e instanceof LedgerBusyException)) {
                journalReads(operation, caller, seen);
            }
            throw e;
        }
    }

    private <T> T sequentially(RegisteredOperation operation, Caller caller, Supplier<T> handler) {
        return operation.access().isSequential() ? handlerLocks.withLock(caller.isStaff(), handler) : handler.get();
    }

    /** The returned future is already complete, except for long polls. */
    private CompletableFuture<Bytes> run(
            RegisteredOperation operation, Object payload, Request request, Set<Hash> seen) {
        return kit.seen().into(seen, () -> {
            try {
                Object response = operation.handler().handle(payload, request);
                return response instanceof CompletableFuture<?> later
                        ? later.handle((value, failure) -> jsonOf(operation, value, failure))
                        : CompletableFuture.completedFuture(Bytes.utf8(TypedJson.write(response)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Bytes jsonOf(RegisteredOperation operation, Object response, Throwable failure) {
        if (failure != null) {
            throw kit.exceptionMapper()
                    .forCaller(
                            operation.name(),
                            failure instanceof RuntimeException known ? known : new CompletionException(failure),
                            false);
        }
        return Bytes.utf8(TypedJson.write(response));
    }

    private <T> T guarded(RegisteredOperation operation, Caller caller, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw kit.exceptionMapper().forCaller(operation.name(), e, caller.isStaff());
        }
    }

    /** Parsing can take a hundred times the size of the text in memory, so large requests are parsed sequentially. */
    private Object parse(Class<?> type, String json, Caller caller) {
        return json.length() <= MAX_SMALL_JSON
                ? parse(type, json)
                : parseLocks.withLock(caller.isStaff(), () -> parse(type, json));
    }

    private static Object parse(Class<?> type, String json) {
        try {
            return TypedJson.read(type, json);
        } catch (MalformedException e) { // its message names only declared fields
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
