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
import org.tallystick.application.Staff;
import org.tallystick.application.internal.Blueprint.Registered;
import org.tallystick.application.internal.Filing.Filer;
import org.tallystick.application.internal.FilingShares.FilingPayer;
import org.tallystick.application.internal.FilingShares.GuestPayer;
import org.tallystick.application.internal.FilingShares.KnownPayer;
import org.tallystick.application.internal.FilingShares.StaffPayer;
import org.tallystick.application.internal.SendingShares.OperationUser;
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

/** Takes a request through its checks to its handler, and into the journal. Safe for use by several threads; blocks. */
final class OperationDispatcher {
    /**
     * The caller, and the person behind its key if there is one. The name is read only when a handler asks. An enrolment cannot be
     * withdrawn, so it only puts a key into the journal.
     *
     * @param isStaff whether an enrolled key has a role now; all that staff get beyond guests rests on this
     */
    private record Caller(RunningKit kit, AccountId caller, List<String> origin, Optional<Hash> person, boolean isStaff)
            implements Request {
        @Override
        public Optional<Staff> staff() {
            return person.map(known -> kit.staff(kit.organisation(), known));
        }

        boolean isEnrolled() {
            return person.isPresent();
        }

        /** An access rule or a handler may have seen an enrolment that came after the request. */
        Caller withPresentEnrolment() {
            return isEnrolled() ? this : new Caller(kit, caller, origin, kit.personOf(caller), isStaff);
        }
    }

    /** Calls a minute of all keys that a rule accepts; it only bounds the table that counts them. */
    private static final int MAX_OF_KNOWN = 100_000;

    private static final int MAX_SMALL_JSON = 8 << 10;

    private static final int WORKERS_FOR_GUESTS = 24;
    private static final int WORKERS_FOR_REGULARS = 24;
    private static final int WORKERS_FOR_ADMITTED = 32;

    /** Staff may use any worker, and these are theirs alone. */
    private static final int WORKERS_FOR_STAFF = 8;

    static final int WORKERS = WORKERS_FOR_GUESTS + WORKERS_FOR_REGULARS + WORKERS_FOR_ADMITTED + WORKERS_FOR_STAFF;

    private final RunningKit kit;
    private final PersonShares persons = new PersonShares(ApplicationService.WORKERS_FOR_A_KEY);
    private final GuestRoom guests = new GuestRoom(WORKERS_FOR_GUESTS, WORKERS_FOR_REGULARS);
    private final AdmittedSeats admitted;
    private final Predicate<AccountId> hasStaffRole;
    private final Predicate<AccountId> regulars;
    private final IntentCheck intents = new IntentCheck();
    private final RecentWrites recent = new RecentWrites();
    private final ReadingJournal readings;
    private final SendingShares sending;
    private final CallerTurns parsing = new CallerTurns();
    private final CallerTurns handling = new CallerTurns();
    private final Map<String, RateLimit> limits = new ConcurrentHashMap<>();
    private final Map<String, RateLimit> limitsOfKnown = new ConcurrentHashMap<>();
    private final Map<String, OriginShares> places = new ConcurrentHashMap<>();

    OperationDispatcher(
            RunningKit kit, Predicate<AccountId> hasStaffRole, Predicate<AccountId> regulars, Executor workers) {
        this.kit = kit;
        this.hasStaffRole = hasStaffRole;
        this.regulars = regulars;
        this.admitted = new AdmittedSeats(WORKERS_FOR_ADMITTED, workers);
        this.readings = new ReadingJournal(kit.link());
        this.sending = new SendingShares(kit.link()::quotaLeft);
    }

    RecentWrites recent() {
        return recent;
    }

    /**
     * The future is complete, unless this is a long poll, waits for a seat, or repeats a write that still runs. Throws what the gateway
     * can send as it is.
     */
    CompletableFuture<Bytes> answer(Registered operation, SignedInCaller from, Bytes json) {
        return whileInStep(operation, () -> {
            AccountId account = from.account();
            Optional<Hash> person = kit.personOf(account);
            Caller caller =
                    new Caller(kit, account, from.origin(), person, person.isPresent() && hasStaffRole.test(account));
            Supplier<CompletableFuture<Bytes>> work = () -> inPlace(operation, caller, json);
            if (caller.isStaff()) {
                return persons.serve(caller.person().orElseThrow(), work);
            }
            return isAdmitted(account)
                    ? admitted.serve(account, () -> whileInStep(operation, work)) // it may have waited
                    : guests.serve(from.origin(), () -> regulars.test(account), work);
        });
    }

    private CompletableFuture<Bytes> whileInStep(Registered operation, Supplier<CompletableFuture<Bytes>> work) {
        if (!kit.ledger().health().isRunning()) { // an answer from old blocks could be a wrong refusal
            throw new LedgerBusyException("the node is not in step with the others");
        }
        try {
            return work.get();
        } catch (LedgerException e) { // of the checks, such as while the service's key is away
            throw kit.faults().forCaller(operation.name(), e, /* isStaff= */ false);
        }
    }

    private CompletableFuture<Bytes> inPlace(Registered operation, Caller caller, Bytes json) {
        Supplier<CompletableFuture<Bytes>> work =
                () -> operation.isWrite() ? write(operation, caller, json) : read(operation, caller, json);
        int atOnce = operation.access().atOnce();
        if (atOnce == 0) {
            return work.get();
        }
        OriginShares ofOperation = places.computeIfAbsent(operation.name(), name -> new OriginShares(atOnce));
        if (!ofOperation.tryTake(caller.origin())) {
            throw new LedgerBusyException("too many calls of this operation are under way");
        }
        return ofOperation.freeAfter(caller.origin(), work);
    }

    private boolean isAdmitted(AccountId account) {
        return kit.ledger().genesis().lists(MembersContract.ID)
                && kit.query(new OrganisationOf(account)).equals(Optional.of(kit.organisation()));
    }

    private CompletableFuture<Bytes> read(Registered operation, Caller caller, Bytes json) {
        admit(operation, caller);
        Object asked = parse(operation.type(), json.toUtf8(), caller);
        return guarded(operation, caller, () -> {
            Set<Hash> seen = new LinkedHashSet<>();
            CompletableFuture<Bytes> answer = enteringRefusal(
                    operation,
                    caller,
                    seen,
                    () -> inTurn(operation, caller, () -> run(operation, asked, caller, seen)));
            enterReadings(operation, caller, seen);
            return answer;
        });
    }

    /** Returns whether a rule accepts the caller, who is otherwise admitted as anyone. */
    private boolean admit(Registered operation, Caller caller) {
        Access access = operation.access();
        boolean isKnown = guarded(operation, caller, () -> access.accepts(kit, caller.caller()));
        if (!isKnown) {
            Operation.require(access.perMinute() > 0, "NotAllowed");
            limits.computeIfAbsent(operation.name(), name -> new RateLimit(access.perMinute()))
                    .admit(caller.caller(), caller.origin(), kit.now());
        } else if (access.perCaller() > 0) {
            limitsOfKnown
                    .computeIfAbsent(operation.name(), name -> new RateLimit(MAX_OF_KNOWN, access.perCaller()))
                    .admit(caller.caller(), caller.origin(), kit.now());
        }
        return isKnown;
    }

    /** A repetition is answered before the access rule is asked: the first arrival may have ended the caller's right. */
    private CompletableFuture<Bytes> write(Registered operation, Caller caller, Bytes json) {
        SignedWrite write = (SignedWrite) parse(SignedWrite.class, json.toUtf8(), caller);
        Intent intent = write.intent(kit.organisation(), operation.name());
        IntentId id = new IntentId(caller.caller(), intent.number());
        Optional<CompletableFuture<Bytes>> earlier = recent.find(id, intent);
        if (earlier.isEmpty()) {
            IntentCheck.requireInTime(intent.validUntil(), kit.now());
            requireUnused(id, intent);
        }
        boolean isKnown = earlier.isEmpty() && admit(operation, caller);
        Signed<Intent> signed = intents.require(
                kit.ledger().chainId(),
                caller.caller(),
                ServiceLink.await(kit.ledger().state().keys(caller.caller())),
                intent,
                write.signatures());
        if (earlier.isPresent()) {
            return earlier.get();
        }
        Object asked = parse(operation.type(), write.body(), caller);
        Caller present = caller.withPresentEnrolment();
        return recent.once(
                id,
                intent,
                () -> guarded(operation, present, () -> carryOut(operation, asked, present, signed, isKnown)));
    }

    /** Both marks are looked for, since a key can become staff between two arrivals. */
    private void requireUnused(IntentId id, Intent intent) {
        MarkReceived mark = markOf(id, intent);
        Optional<Boolean> isSame = kit.query(new EnteredAs(id))
                .map(intent.request()::equals)
                .or(() -> kit.query(new ReceivedAs(mark.token())).map(mark.request()::equals));
        if (isSame.isPresent()) {
            throw Operation.refusal(isSame.get() ? "AlreadyReceived" : "NumberUsed");
        }
    }

    private MarkReceived markOf(IntentId id, Intent intent) {
        return new MarkReceived(
                new DossierId(kit.organisation(), kit.secret("kit token " + TypedJson.write(id))),
                kit.secret("kit request " + TypedJson.write(intent)));
    }

    /**
     * A write of staff, or of an enrolled key that a rule accepts, is entered even if it sends nothing else. That of another caller needs
     * a mark only beside an effect.
     */
    private Bytes carryOut(Registered operation, Object asked, Caller caller, Signed<Intent> signed, boolean isKnown) {
        FilingPayer payer = payerOf(caller);
        List<String> guestsOrigin = payer instanceof GuestPayer guest ? guest.origin() : List.of();
        OperationUser user = new OperationUser(caller.caller(), guestsOrigin, operation.name());
        Operation.require(caller.isStaff() || sending.hasRoom(user, kit.now()), "TooMuchToday");
        IntentId id = new IntentId(caller.caller(), signed.statement().number());
        Set<Hash> seen = new LinkedHashSet<>();
        List<Hash> named = new ArrayList<>();
        Supplier<Call<?>> entry = () -> {
            named.clear();
            seen.stream().limit(DossierContract.MAX_BATCH).forEach(named::add);
            return new EnterWrite(signed, List.copyOf(named));
        };
        Supplier<Call<?>> mark =
                () -> caller.withPresentEnrolment().isEnrolled() ? entry.get() : markOf(id, signed.statement());
        LongConsumer charged = caller.isStaff() ? bytes -> {} : bytes -> sending.charge(user, bytes);
        Transactions transactions = new Transactions(kit.link(), Optional.of(mark), charged);
        Optional<AccountId> outsider = caller.isStaff() ? Optional.empty() : Optional.of(caller.caller());
        Filer filer = new Filer(transactions, caller.person().map(person -> id), outsider, Optional.of(payer));
        Request request = new SignedRequest(kit, caller, filer);
        Bytes answer = enteringRefusal(
                        operation,
                        caller,
                        seen,
                        () -> inTurn(operation, caller, () -> run(operation, asked, request, seen)))
                .join();
        if (caller.isEnrolled() && (caller.isStaff() || isKnown)) {
            transactions.send(List.of());
        }
        named.forEach(seen::remove);
        enterReadings(operation, caller, seen);
        return answer;
    }

    private void enterReadings(Registered operation, Caller caller, Set<Hash> seen) {
        if (!seen.isEmpty() && caller.withPresentEnrolment().isEnrolled()) {
            readings.enter(caller.caller(), operation.name(), seen);
        }
    }

    private FilingPayer payerOf(Caller caller) {
        AccountId key = caller.caller();
        if (caller.isStaff()) {
            return new StaffPayer(caller.person().orElseThrow());
        }
        return isAdmitted(key) || regulars.test(key) ? new KnownPayer(key) : new GuestPayer(key, caller.origin());
    }

    /** A refusal can tell what a dossier holds, such as whose a number is. So staff get it only once their reading is entered. */
    private <T> T enteringRefusal(Registered operation, Caller caller, Set<Hash> seen, Supplier<T> handler) {
        try {
            return handler.get();
        } catch (RuntimeException e) {
            if (!(e instanceof LedgerBusyException)) {
                enterReadings(operation, caller, seen);
            }
            throw e;
        }
    }

    private <T> T inTurn(Registered operation, Caller caller, Supplier<T> handler) {
        return operation.access().takesTurns() ? handling.take(caller.isStaff(), handler) : handler.get();
    }

    /** The future is complete, unless the handler is that of a long poll. */
    private CompletableFuture<Bytes> run(Registered operation, Object asked, Request request, Set<Hash> seen) {
        return kit.seen().into(seen, () -> {
            try {
                Object answer = operation.handler().handle(asked, request);
                return answer instanceof CompletableFuture<?> later
                        ? later.handle((value, fault) -> jsonOf(operation, value, fault))
                        : CompletableFuture.completedFuture(Bytes.utf8(TypedJson.write(answer)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Bytes jsonOf(Registered operation, Object answer, Throwable fault) {
        if (fault != null) {
            throw kit.faults()
                    .forCaller(
                            operation.name(),
                            fault instanceof RuntimeException known ? known : new CompletionException(fault),
                            false);
        }
        return Bytes.utf8(TypedJson.write(answer));
    }

    private <T> T guarded(Registered operation, Caller caller, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw kit.faults().forCaller(operation.name(), e, caller.isStaff());
        }
    }

    /** Parsing can take a hundred times the memory of the text, so large requests take turns. */
    private Object parse(Class<?> type, String json, Caller caller) {
        return json.length() <= MAX_SMALL_JSON
                ? parse(type, json)
                : parsing.take(caller.isStaff(), () -> parse(type, json));
    }

    private static Object parse(Class<?> type, String json) {
        try {
            return TypedJson.read(type, json);
        } catch (MalformedException e) { // its message names only declared fields
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
