package org.tallystick.contract.attachments;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.SystemContext;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** The register of attachments. It has commitments and rules, never their content; {@code ledger-core/docs/erasure.md} is the guide. */
public final class AttachmentsContract extends AttachmentRecords {
    /** The contract's id. It needs the contract {@code access} beside it. */
    public static final ContractId ID = new ContractId("attachments");

    /** The role that acts for a responsible organisation, whose name is its scope. */
    public static final String CONTROLLER = "controller";

    /** The role that freezes an organisation's attachments for a court. */
    public static final String LEGAL_HOLD = "legal-hold";

    /** For how long a deposit can be registered; as long again it is removed if it was not. */
    public static final Duration DEPOSIT_TIME = Duration.ofMinutes(30);

    private static final int MAX_HOLDERS = 64;
    private static final int MAX_GRANTS = 32;
    private static final int MAX_HOLDS = 8;

    private record Deadline(Instant until, Hash commitment) {}

    private record OfSubject(AccountId subject, Hash commitment) {}

    private record OfNode(AccountId node, long number) {}

    private final StateMap<DataClass, ClassRules> classes = lookup("classes", DataClass.class, ClassRules.class);
    private final StateMap<Hash, Registration> entries = lookup("entries", Hash.class, Registration.class);
    private final StateMap<Long, ErasureOrder> orders = lookup("orders", Long.class, ErasureOrder.class);
    private final StateMap<OfNode, Word> words = table("words", OfNode.class, Word.class);
    private final StateMap<AccountId, Long> confirmed = lookup("confirmed", AccountId.class, Long.class);
    private final StateMap<OfNode, LogRoot> logRoots = lookup("logRoots", OfNode.class, LogRoot.class);
    private final StateMap<Long, Hash> numbered = lookup("numbered", Long.class, Hash.class);
    private final StateMap<Deadline, Boolean> deadlines = table("deadlines", Deadline.class, Boolean.class);
    private final StateMap<OfSubject, Boolean> subjects = table("subjects", OfSubject.class, Boolean.class);
    private final StateValue<Totals> totals = value("totals", Totals.class);

    /** Has no settings. */
    public AttachmentsContract() {
        act(SetClass.class, this::setClass);
        act(AllowReading.class, this::allow);
        act(Register.class, this::register);
        call(Erase.class, this::erase);
        act(Expire.class, this::expire);
        act(KeepUntil.class, (keep, context) -> {
            Registration old = live(context, keep.commitment());
            requireController(context, old.terms().dataClass());
            change(context, old, keep.until(), old.holds(), old.replacedBy(), old.erasure());
        });
        act(SetHold.class, this::hold);
        act(Confirm.class, this::confirm);
        act(AnchorLog.class, (anchor, context) -> {
            OfNode day = new OfNode(context.sender(), anchor.day());
            require(
                    confirmed.get(context, day.node()).isPresent()
                            && logRoots.get(context, day).isEmpty()
                            && anchor.day() < dayOf(context.timestamp()),
                    new WrongWord());
            logRoots.put(context, day, anchor.log());
        });
        query(EntryOf.class, (of, state) -> entries.get(state, of.commitment()));
        query(
                EntriesFrom.class,
                (from, state) -> LongStream.range(from.number(), totals(state).entries())
                        .limit(MAX_BATCH)
                        .boxed()
                        .flatMap(number ->
                                numbered
                                        .get(state, number)
                                        .flatMap(commitment -> entries.get(state, commitment))
                                        .stream())
                        .toList());
        query(
                EntriesAbout.class,
                (about, state) -> subjects
                        .entries(state)
                        .under(about.subject())
                        .after(new OfSubject(about.subject(), about.after().orElse(Hash.ZERO)))
                        .first(MAX_BATCH)
                        .stream()
                        .flatMap(one -> entries.get(state, one.key().commitment()).stream())
                        .toList());
        query(RulesOf.class, (of, state) -> rules(state, of.dataClass()));
        query(RequireReader.class, this::requireReader);
        query(
                ReceiptOf.class,
                (of, state) -> orders.get(state, of.order())
                        .map(order -> new ErasureReceipt(
                                order,
                                order.holders().stream()
                                        .map(holder -> word(state, holder, of.order()))
                                        .toList())));
        query(LogRootOf.class, (of, state) -> logRoots.get(state, new OfNode(of.node(), of.day())));
        query(
                DutiesOf.class,
                (of, state) -> new Duties(
                        totals(state),
                        confirmed.get(state, of.node()),
                        !due(state, of.now(), 1).isEmpty()));
    }

    /** The day of a time, as {@link AnchorLog} counts it. */
    public static long dayOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), 86_400);
    }

    private Totals totals(StateReader state) {
        return totals.get(state).orElse(new Totals(0, 0, 0));
    }

    private ClassRules rules(StateReader state, DataClass of) throws ContractRevert {
        return classes.get(state, of).orElseThrow(() -> new ContractRevert(new UnknownClass(of)));
    }

    private Registration live(StateReader state, Hash commitment) throws ContractRevert {
        Registration entry =
                entries.get(state, commitment).orElseThrow(() -> new ContractRevert(new UnknownAttachment(commitment)));
        require(entry.erasure().isEmpty(), new AlreadyErased(entry.erasure().orElse(0L)));
        return entry;
    }

    private static void requireController(CallContext context, DataClass of) throws ContractRevert {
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

    private void setClass(SetClass call, CallContext context) throws ContractRevert {
        requireController(context, call.dataClass());
        SystemContext system = (SystemContext) context;
        Optional<Directory> members = system.hasCall(MembersContract.ID.name(), "")
                ? Optional.of(context.query(new MembersContract.AllMembers()))
                : Optional.empty();
        ClassRules old = classes.get(context, call.dataClass()).orElse(new ClassRules(0, List.of(), List.of()));
        List<Custodian> holders = new ArrayList<>();
        for (PublicKey node : call.nodes().stream().distinct().toList()) {
            holders.add(new Custodian(
                    node,
                    organisationOf(new NodeId(node), members, system.config().validators())
                            .orElseThrow(() -> new ContractRevert(new NoCustody())),
                    Optional.empty()));
            confirmed.update(context, AccountCodec.idOf(node), 0L, same -> same);
        }
        require(holders.size() >= Math.min(2, system.config().validators().size()), new NoCustody());
        old.holders().stream()
                .filter(one -> !call.nodes().contains(one.node()))
                .forEach(one -> holders.add(new Custodian(
                        one.node(), one.organisation(), one.until().or(() -> Optional.of(context.timestamp())))));
        ClassRules next = new ClassRules(call.days(), holders, old.grants());
        require(next.isCustody(call.nodes(), call.dataClass().organisation()), new NoCustody());
        require(holders.size() <= MAX_HOLDERS, new OutOfBounds(MAX_HOLDERS));
        classes.put(context, call.dataClass(), next);
        Totals now = totals(context);
        totals.set(context, new Totals(now.entries(), now.orders(), now.revisions() + 1));
    }

    private void allow(AllowReading call, CallContext context) throws ContractRevert {
        requireController(context, call.dataClass());
        ClassRules old = rules(context, call.dataClass());
        Stream<ReadGrant> others = old.grants().stream()
                .filter(one -> !one.role().equals(call.grant().role())
                        || !one.purpose().equals(call.grant().purpose()));
        List<ReadGrant> grants = Stream.concat(others, Stream.of(call.grant()))
                .filter(one -> one.until().isAfter(context.timestamp()))
                .toList();
        require(grants.size() <= MAX_GRANTS, new OutOfBounds(MAX_GRANTS));
        classes.put(context, call.dataClass(), new ClassRules(old.days(), old.holders(), grants));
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
        if (entries.get(context, commitment).isPresent()) {
            live(context, commitment);
            return;
        }
        require(!now.isAfter(terms.validUntil()), new WrongDeposit());
        ClassRules rules = rules(context, terms.dataClass());
        Bytes message = call.deposit().message(context.chainId());
        List<PublicKey> signed = call.deposit().custody().stream()
                .filter(one -> context.verify(one.key(), message, one.signature()))
                .map(TransactionSignature::key)
                .toList();
        require(rules.isCustody(signed, terms.dataClass().organisation()), new NoCustody());
        if (terms.replaces().isPresent()) {
            replace(context, live(context, terms.replaces().get()), terms, commitment);
        }
        put(
                context,
                new Registration(
                        commitment,
                        terms,
                        now,
                        now.plus(Duration.ofDays(rules.days())),
                        List.of(),
                        Optional.empty(),
                        Optional.empty()));
        subjects.put(context, new OfSubject(terms.subject(), commitment), true);
        Totals before = totals(context);
        numbered.put(context, before.entries(), commitment);
        totals.set(context, new Totals(before.entries() + 1, before.orders(), before.revisions()));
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
        change(context, old, old.until(), old.holds(), Optional.of(by), old.erasure());
    }

    private void change(
            CallContext context,
            Registration old,
            Instant until,
            List<String> holds,
            Optional<Hash> replacedBy,
            Optional<Long> erasure) {
        deadlines.remove(context, new Deadline(old.until(), old.commitment()));
        put(context, new Registration(old.commitment(), old.terms(), old.since(), until, holds, replacedBy, erasure));
    }

    private void put(CallContext context, Registration entry) {
        entries.put(context, entry.commitment(), entry);
        if (entry.erasure().isEmpty() && entry.holds().isEmpty()) {
            deadlines.put(context, new Deadline(entry.until(), entry.commitment()), true);
        }
    }

    private void hold(SetHold call, CallContext context) throws ContractRevert {
        Registration old = live(context, call.commitment());
        context.requireRole(LEGAL_HOLD, old.terms().dataClass().organisation(), Amount.ZERO);
        List<String> holds = Stream.concat(
                        old.holds().stream().filter(one -> !one.equals(call.reference())),
                        Stream.of(call.reference()).filter(one -> call.frozen()))
                .toList();
        require(holds.size() <= MAX_HOLDS, new OutOfBounds(MAX_HOLDS));
        change(context, old, old.until(), holds, old.replacedBy(), old.erasure());
    }

    private long erase(Erase call, CallContext context) throws ContractRevert {
        List<Registration> all = new ArrayList<>();
        for (Hash commitment : call.commitments().stream().distinct().toList()) {
            Registration entry = live(context, commitment);
            requireController(context, entry.terms().dataClass());
            if (!entry.holds().isEmpty()) {
                throw new ContractRevert(
                        new UnderLegalHold(commitment, entry.holds().get(0)));
            }
            all.add(entry);
        }
        require(!all.isEmpty(), new OutOfBounds(MAX_BATCH));
        return order(
                context,
                context.sender().equals(GovernanceContract.ACCOUNT) ? ErasureCause.MAJORITY : ErasureCause.ORGANISATION,
                all);
    }

    private List<Registration> due(StateReader state, Instant now, int max) {
        return deadlines.entries(state).first(max).stream()
                .filter(one -> !one.key().until().isAfter(now))
                .flatMap(one -> entries.get(state, one.key().commitment()).stream())
                .toList();
    }

    /** One class an order, so that its holders always fit. */
    private void expire(Expire call, CallContext context) throws ContractRevert {
        List<Registration> due = due(context, context.timestamp(), MAX_BATCH / 2);
        if (!due.isEmpty()) {
            order(
                    context,
                    ErasureCause.RETENTION,
                    due.stream()
                            .filter(one -> one.terms()
                                    .dataClass()
                                    .equals(due.get(0).terms().dataClass()))
                            .toList());
        }
    }

    private long order(CallContext context, ErasureCause cause, List<Registration> all) throws ContractRevert {
        Totals before = totals(context);
        long number = before.orders() + 1;
        Map<PublicKey, Custodian> holders = new LinkedHashMap<>();
        for (Registration entry : all) {
            Instant earliest = entry.since().minus(DEPOSIT_TIME.multipliedBy(2));
            rules(context, entry.terms().dataClass()).holders().stream()
                    .filter(one -> one.until().orElse(Instant.MAX).isAfter(earliest))
                    .forEach(one -> holders.putIfAbsent(one.node(), one));
            change(context, entry, entry.until(), entry.holds(), entry.replacedBy(), Optional.of(number));
        }
        require(holders.size() <= MAX_HOLDERS, new OutOfBounds(MAX_HOLDERS));
        orders.put(
                context,
                number,
                new ErasureOrder(
                        number,
                        cause,
                        context.timestamp(),
                        context.height(),
                        all.stream().map(Registration::commitment).toList(),
                        List.copyOf(holders.values())));
        totals.set(context, new Totals(before.entries(), number, before.revisions()));
        context.emit(new ErasureOrdered(number, cause, all.size()));
        return number;
    }

    private void confirm(Confirm call, CallContext context) throws ContractRevert {
        Optional<Long> before = confirmed.get(context, context.sender());
        require(before.isPresent() && call.upTo() <= totals(context).orders(), new WrongWord());
        if (call.upTo() > before.orElseThrow()) {
            confirmed.put(context, context.sender(), call.upTo());
            words.put(
                    context,
                    new OfNode(context.sender(), call.upTo()),
                    new Word(context.timestamp(), context.transactionId()));
        }
    }

    private HolderWord word(StateReader state, Custodian holder, long order) {
        AccountId node = AccountCodec.idOf(holder.node());
        return new HolderWord(
                holder,
                words.entries(state).under(node).after(new OfNode(node, order - 1)).first(1).stream()
                        .findFirst()
                        .map(StateMap.Entry::value));
    }

    private Registration requireReader(RequireReader ask, StateReader state) throws ContractRevert {
        Registration entry = live(state, ask.commitment());
        DataClass of = entry.terms().dataClass();
        boolean kept = ask.at().isBefore(entry.until()) || !entry.holds().isEmpty();
        require(
                kept
                        && (ask.reader().equals(entry.terms().subject())
                                || rules(state, of).grants().stream()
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
