package org.tallystick.contract.attachments;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.ErasureOrders.PendingOrder;
import org.tallystick.contract.attachments.HolderRoll.HolderStatus;
import org.tallystick.contract.attachments.RegisterEntries.Deadline;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** The register of attachments. It has commitments and rules, never their content; {@code ledger-core/docs/start/erasure.md} is the guide. */
public final class AttachmentsContract extends AttachmentRecords {
    /** The contract's id. It needs the contract {@code access} beside it. */
    public static final ContractId ID = new ContractId("attachments");

    /** The role that acts for a responsible organisation, whose name is its scope. */
    public static final String CONTROLLER = "controller";

    /** The role that freezes an organisation's attachments for a court. */
    public static final String LEGAL_HOLD = "legal-hold";

    /** For how long a deposit can be registered; as long again it is removed if it was not. */
    public static final Duration DEPOSIT_TIME = Duration.ofMinutes(30);

    private static final int MAX_GRANTS = 32;
    private static final int MAX_HOLDS = 8;

    private record Responsible(@MaxBytes(64) String organisation) {}

    private record OfSubject(AccountId subject, Hash commitment) {}

    private final StateMap<DataClass, StoredClass> classes = lookup("classes", DataClass.class, StoredClass.class);
    private final StateMap<Responsible, Boolean> organisations =
            table("organisations", Responsible.class, Boolean.class);
    private final StateMap<OfNode, LogRoot> logRoots = lookup("logRoots", OfNode.class, LogRoot.class);
    private final StateMap<Long, Hash> numbered = lookup("numbered", Long.class, Hash.class);
    private final StateMap<OfSubject, Boolean> subjects = table("subjects", OfSubject.class, Boolean.class);
    private final StateValue<Totals> counters = value("totals", Totals.class);
    private final StateMap<Hash, Registration> registrations = lookup("entries", Hash.class, Registration.class);
    private final StateMap<Deadline, Boolean> deadlines = table("deadlines", Deadline.class, Boolean.class);
    private final StateMap<AccountId, HolderStatus> nodes = lookup("holders", AccountId.class, HolderStatus.class);
    private final StateMap<OfNode, Word> words = table("words", OfNode.class, Word.class);
    private final StateMap<Long, ErasureOrder> givenOrders = lookup("orders", Long.class, ErasureOrder.class);
    private final StateMap<Long, Long> turns = lookup("turns", Long.class, Long.class);
    private final StateMap<PendingOrder, Boolean> pending = table("pendingOrders", PendingOrder.class, Boolean.class);

    /** Has no settings. */
    public AttachmentsContract() {
        act(SetClass.class, this::setClass);
        act(AllowReading.class, this::allow);
        act(Register.class, this::register);
        call(Erase.class, orders()::erase);
        act(CallOff.class, orders()::callOff);
        act(Expire.class, orders()::expire);
        act(KeepUntil.class, this::keepUntil);
        act(SetHold.class, this::hold);
        act(CheckIn.class, holders()::checkIn);
        act(Confirm.class, holders()::confirm);
        act(AnchorLog.class, this::anchorLog);
        query(EntryOf.class, (of, state) -> entries().find(state, of.commitment()));
        query(EntriesFrom.class, this::entriesFrom);
        query(EntriesAbout.class, this::entriesAbout);
        query(RulesOf.class, (of, state) -> holders().rules(state, of.dataClass()));
        query(RequireReader.class, this::requireReader);
        query(ReceiptOf.class, (of, state) -> orders().receipt(state, of.order()));
        query(OrderInTurn.class, (of, state) -> orders().inTurn(state, of.turn()));
        query(LogRootOf.class, (of, state) -> logRoots.get(state, new OfNode(of.node(), of.day())));
        query(DutiesOf.class, (of, state) -> holders().duties(state, of.node()));
        query(DueFor.class, this::dueFor);
    }

    private RegisterTotals totals() {
        return new RegisterTotals(counters);
    }

    private RegisterEntries entries() {
        return new RegisterEntries(registrations, deadlines);
    }

    private HolderRoll holders() {
        return new HolderRoll(nodes, words, classes, totals());
    }

    private ErasureOrders orders() {
        return new ErasureOrders(givenOrders, turns, pending, entries(), holders(), totals());
    }

    /** The day of a time, as {@link AnchorLog} counts it. */
    public static long dayOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), 86_400);
    }

    private List<Registration> entriesFrom(EntriesFrom from, StateReader state) {
        return LongStream.range(from.number(), totals().get(state).entries())
                .limit(MAX_BATCH)
                .boxed()
                .flatMap(number -> numbered.get(state, number).stream())
                .flatMap(commitment -> entries().find(state, commitment).stream())
                .toList();
    }

    private List<Registration> entriesAbout(EntriesAbout about, StateReader state) {
        return subjects
                .entries(state)
                .under(about.subject())
                .after(new OfSubject(about.subject(), about.after().orElse(Hash.ZERO)))
                .first(MAX_BATCH)
                .stream()
                .flatMap(row -> entries().find(state, row.key().commitment()).stream())
                .toList();
    }

    private List<String> dueFor(DueFor ask, StateReader state) {
        List<String> holdsFor = holders().duties(state, ask.node()).holdsFor();
        Stream<String> candidates = holdsFor.contains(EVERY_ORGANISATION)
                ? organisations.entries(state).first(StateMap.MAX_LIST).stream()
                        .map(row -> row.key().organisation())
                : holdsFor.stream();
        return candidates.filter(name -> orders().isDue(state, name, ask.now())).toList();
    }

    private void anchorLog(AnchorLog anchor, CallContext context) throws ContractRevert {
        OfNode day = new OfNode(context.sender(), anchor.day());
        require(
                holders().duties(context, day.node()).confirmed().isPresent()
                        && logRoots.get(context, day).isEmpty()
                        && anchor.day() >= 0
                        && anchor.day() < dayOf(context.timestamp()),
                new WrongWord());
        logRoots.put(context, day, anchor.log());
    }

    static void requireController(CallContext context, DataClass of) throws ContractRevert {
        if (!context.sender().equals(GovernanceContract.ACCOUNT)) {
            context.requireRole(CONTROLLER, of.organisation(), Amount.ZERO);
        }
    }

    /** The organisation of a node: by the members if the ledger has them, else its name as a validator. */
    public static Optional<String> organisationOf(NodeId node, Optional<Directory> members, ValidatorSet validators) {
        return members.isPresent()
                ? members.get().organisations().stream()
                        .filter(one -> one.nodes().contains(node))
                        .map(Directory.Organisation::name)
                        .findFirst()
                : validators.validators().stream()
                        .filter(one -> one.node().equals(node))
                        .map(Validator::name)
                        .findFirst();
    }

    /**
     * Whether a holder's node still belongs to the organisation for which its class named it. Being admitted is not enough, as
     * any gatekeeper can admit the key of a node that was removed.
     */
    public static boolean isOfItsOrganisation(Custodian holder, Optional<Directory> members, ValidatorSet validators) {
        return organisationOf(new NodeId(holder.node()), members, validators)
                .equals(Optional.of(holder.organisation()));
    }

    private static Optional<Directory> members(SystemContext context) throws ContractRevert {
        return context.hasCall(MembersContract.ID.name(), "")
                ? Optional.of(context.query(new MembersContract.AllMembers()))
                : Optional.empty();
    }

    private void setClass(SetClass call, CallContext context) throws ContractRevert {
        requireController(context, call.dataClass());
        SystemContext system = (SystemContext) context;
        Optional<Directory> members = members(system);
        StoredClass old = classes.get(context, call.dataClass()).orElse(StoredClass.NONE);
        List<Custodian> named = new ArrayList<>();
        for (PublicKey node : call.nodes().stream().distinct().toList()) {
            named.add(new Custodian(
                    node,
                    organisationOf(new NodeId(node), members, system.config().validators())
                            .orElseThrow(() -> new ContractRevert(new NoCustody())),
                    Optional.empty()));
            holders().invite(context, node);
            if (!old.equals(StoredClass.NONE) && !old.names(node)) {
                holders().joins(context, node, call.dataClass());
            }
        }
        String responsible = call.dataClass().organisation();
        require(
                named.size() >= Math.min(2, system.config().validators().size())
                        && named.stream().anyMatch(node -> node.organisation().equals(responsible)),
                new NoCustody());
        old.nodes().stream()
                .filter(node -> !call.nodes().contains(node.node()))
                .forEach(node -> named.add(HolderRoll.endedBy(node, context.timestamp())));
        require(named.size() <= HolderRoll.MAX_HOLDERS, new OutOfBounds(HolderRoll.MAX_HOLDERS));
        Instant noOrderBefore = old.noOrderBefore();
        if (call.callOffHours() < old.callOffHours()) {
            noOrderBefore = old.earliestErasure(context.timestamp());
            context.emit(new CallOffShortened(call.dataClass(), call.callOffHours()));
        }
        if (call.days() < old.days()) {
            context.emit(new ClassTermShortened(call.dataClass(), call.days()));
        }
        classes.put(
                context,
                call.dataClass(),
                new StoredClass(call.days(), call.callOffHours(), noOrderBefore, named, old.grants()));
        organisations.put(context, new Responsible(responsible), true);
    }

    private void allow(AllowReading call, CallContext context) throws ContractRevert {
        requireController(context, call.dataClass());
        StoredClass old = holders().stored(context, call.dataClass());
        Stream<ReadGrant> others = old.grants().stream()
                .filter(one -> !one.role().equals(call.grant().role())
                        || !one.purpose().equals(call.grant().purpose()));
        List<ReadGrant> grants = Stream.concat(others, Stream.of(call.grant()))
                .filter(one -> one.until().isAfter(context.timestamp()))
                .toList();
        require(grants.size() <= MAX_GRANTS, new OutOfBounds(MAX_GRANTS));
        classes.put(context, call.dataClass(), old.withGrants(grants));
    }

    private void register(Register call, CallContext context) throws ContractRevert {
        DepositTerms terms = call.deposit().terms();
        Hash commitment = call.deposit().commitment();
        Instant now = context.timestamp();
        require(
                terms.depositor().equals(context.sender())
                        && terms.kind().equals(call.kind())
                        && terms.dataClass().name().equals(call.className()),
                new WrongDeposit());
        if (entries().find(context, commitment).isPresent()) {
            entries().live(context, commitment);
            return;
        }
        require(!now.isAfter(terms.validUntil()), new WrongDeposit());
        ClassRules rules = holders().rules(context, terms.dataClass());
        Bytes message = call.deposit().message(context.chainId());
        Optional<Directory> members = members((SystemContext) context);
        ValidatorSet validators = ((SystemContext) context).config().validators();
        List<PublicKey> entitled = rules.present().stream()
                .filter(holder -> isOfItsOrganisation(holder, members, validators))
                .map(Custodian::node)
                .toList();
        List<PublicKey> signed = call.deposit().custody().stream()
                .filter(one -> entitled.contains(one.key()))
                .filter(one -> context.verify(one.key(), message, one.signature()))
                .map(TransactionSignature::key)
                .toList();
        require(rules.isCustody(signed, terms.dataClass().organisation()), new NoCustody());
        if (terms.replaces().isPresent()) {
            replace(context, entries().live(context, terms.replaces().get()), terms, commitment);
        }
        Instant endOfTerm = now.plus(Duration.ofDays(rules.days()));
        Instant earliest = holders().stored(context, terms.dataClass()).earliestErasure(now);
        entries()
                .put(
                        context,
                        new Registration(
                                commitment,
                                terms,
                                now,
                                endOfTerm.isBefore(earliest) ? earliest : endOfTerm,
                                List.of(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of()));
        subjects.put(context, new OfSubject(terms.subject(), commitment), true);
        numbered.put(context, totals().countEntry(context), commitment);
    }

    private void replace(CallContext context, Registration old, DepositTerms terms, Hash by) throws ContractRevert {
        require(
                old.replacedBy().isEmpty()
                        && old.terms().kind().equals(terms.kind())
                        && old.terms().dataClass().equals(terms.dataClass())
                        && old.terms().subject().equals(terms.subject()),
                new CannotReplace());
        if (!old.terms().depositor().equals(context.sender())) {
            requireController(context, terms.dataClass());
        }
        entries().put(context, old.withNewer(by));
    }

    private void keepUntil(KeepUntil call, CallContext context) throws ContractRevert {
        Registration old = entries().live(context, call.commitment());
        requireController(context, old.terms().dataClass());
        if (call.until().isBefore(old.until())) {
            Instant earliest =
                    holders().stored(context, old.terms().dataClass()).earliestErasure(context.timestamp());
            require(earliest.equals(context.timestamp()) || !call.until().isBefore(earliest), new TooSoon(earliest));
            context.emit(new TermShortened(call.commitment(), call.until()));
        }
        entries().put(context, old.keptUntil(call.until()));
    }

    private void hold(SetHold call, CallContext context) throws ContractRevert {
        Registration old = entries().live(context, call.commitment());
        context.requireRole(LEGAL_HOLD, old.terms().dataClass().organisation(), Amount.ZERO);
        List<String> holds = Stream.concat(
                        old.holds().stream().filter(one -> !one.equals(call.reference())),
                        Stream.of(call.reference()).filter(one -> call.frozen()))
                .toList();
        require(holds.size() <= MAX_HOLDS, new OutOfBounds(MAX_HOLDS));
        entries().put(context, old.withHolds(holds));
        if (call.frozen()) {
            for (long order : old.pendingOrders()) {
                orders().cancel(context, order);
            }
        }
    }

    private Registration requireReader(RequireReader ask, StateReader state) throws ContractRevert {
        Registration entry = entries().live(state, ask.commitment());
        DataClass of = entry.terms().dataClass();
        List<ReadGrant> grants = holders().stored(state, of).grants();
        boolean kept = ask.at().isBefore(entry.until()) || !entry.holds().isEmpty();
        require(
                kept
                        && (ask.reader().equals(entry.terms().subject())
                                || grants.stream()
                                        .anyMatch(grant -> grant.purpose().equals(ask.purpose())
                                                && ask.at().isBefore(grant.until())
                                                && hasRole(state, ask, grant.role(), of))),
                new MayNotRead(ask.purpose()));
        return entry;
    }

    private static boolean hasRole(StateReader state, RequireReader ask, String role, DataClass of) {
        try {
            state.query(new AccessContract.RequireRole(ask.reader(), role, of.organisation(), Amount.ZERO, ask.at()));
            return true;
        } catch (ContractRevert e) {
            return false;
        }
    }
}
