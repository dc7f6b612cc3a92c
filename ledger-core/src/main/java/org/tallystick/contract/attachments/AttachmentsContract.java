package org.tallystick.contract.attachments;

import static org.tallystick.contract.attachments.AttachmentRecords.EVERY_ORGANISATION;
import static org.tallystick.contract.attachments.AttachmentRecords.MAX_BATCH;
import static org.tallystick.contract.attachments.AttachmentRecords.MIN_CUSTODIANS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentEntries.Deadline;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.AnchorLog;
import org.tallystick.contract.attachments.AttachmentRecords.CancelErasure;
import org.tallystick.contract.attachments.AttachmentRecords.CancellationPeriodShortened;
import org.tallystick.contract.attachments.AttachmentRecords.CannotReplace;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.ClassTermShortened;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.DueFor;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesAbout;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.LogRoot;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.MayNotRead;
import org.tallystick.contract.attachments.AttachmentRecords.NoCustody;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.OutOfBounds;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.Register;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RequireReader;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetHold;
import org.tallystick.contract.attachments.AttachmentRecords.TermShortened;
import org.tallystick.contract.attachments.AttachmentRecords.TooSoon;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.contract.attachments.AttachmentRecords.Word;
import org.tallystick.contract.attachments.AttachmentRecords.WrongDeposit;
import org.tallystick.contract.attachments.AttachmentRecords.WrongWord;
import org.tallystick.contract.attachments.CustodianRegistry.HolderStatus;
import org.tallystick.contract.attachments.ErasureOrders.PendingOrder;
import org.tallystick.contract.attachments.PartyCopies.Copy;
import org.tallystick.contract.attachments.PartyCopies.CopyKey;
import org.tallystick.contract.attachments.PartyRecords.FindParties;
import org.tallystick.contract.attachments.PartyRecords.InviteParties;
import org.tallystick.contract.attachments.PartyRecords.NeverExpires;
import org.tallystick.contract.attachments.PartyRecords.NotAParty;
import org.tallystick.contract.attachments.PartyRecords.PartiesOf;
import org.tallystick.contract.attachments.PartyRecords.Party;
import org.tallystick.contract.attachments.PartyRegistry.StoredParty;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.internal.common.contract.LibraryReverts;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/**
 * Built-in smart contract that registers off-chain attachments. It stores commitments and rules, never content.
 *
 * <p>This class handles retention classes, registration and read access. {@code ErasureOrders} handles erasure,
 * {@code CustodianRegistry} handles the nodes' declarations, and {@code PartyRegistry} the parties to private data. See {@code ledger-core/docs/features/attachments.md}.
 */
@RecordGroups({AttachmentRecords.class, PartyRecords.class})
public final class AttachmentsContract extends RecordContract {
    /** The contract's id. It requires the {@code access} contract. */
    public static final ContractId ID = new ContractId("attachments");

    /** The version to list in a genesis. The ledger runs the version that its protocol has. */
    public static final int VERSION = 1;

    /** The role that acts for a responsible organisation, scoped by the organisation's name. */
    public static final String CONTROLLER = "controller";

    /** The role that places legal holds on an organisation's attachments. */
    public static final String LEGAL_HOLD = "legal-hold";

    /** The time within which a deposit must be registered. Custodians delete an unregistered deposit after twice this time. */
    public static final Duration DEPOSIT_TTL = Duration.ofMinutes(30);

    private static final String ADDRESSEE_TAG = "tallystick/addrs";
    private static final String CLASS_CHANGE = "class";
    private static final String EXTENSION = "extension";
    private static final String HOLD = "hold for ";
    private static final int MAX_GRANTS = 32;
    private static final int MAX_HOLDS = 8;
    private static final int MAX_COUNTED_ORDERS = 100;
    private static final long SECONDS_PER_DAY = 86_400;

    /**
     * Withdraws the sender's deposits, for example after a revert. No call can reference them afterwards, so custodians erase
     * them immediately and reclaim the space. Deposits that a call has already referenced are unaffected.
     */
    @Experimental
    public record WithdrawDeposits(@MaxItems(16) List<Deposit> deposits) implements Call<Void> {}

    /** Returns the withdrawals after a sequence number, in order. Those of expired deposits may be missing. */
    @Experimental
    public record WithdrawalsAfter(long number) implements Query<List<Withdrawal>> {}

    /** A withdrawn deposit. Numbering starts at 1. */
    @Experimental
    public record Withdrawal(long number, Hash commitment, Instant validUntil) {}

    /** The state key for an organisation responsible for a data class. */
    private record Responsible(@MaxBytes(64) String organisation) {}

    /** The key of the index of attachments by data subject. */
    private record OfSubject(AccountId subject, Hash commitment) {}

    private final StateMap<DataClass, StoredClass> classes =
            unorderedTable("classes", DataClass.class, StoredClass.class);
    private final StateMap<Responsible, Boolean> organisations =
            table("organisations", Responsible.class, Boolean.class);
    private final StateMap<OfNode, LogRoot> logRoots = unorderedTable("logRoots", OfNode.class, LogRoot.class);
    private final StateMap<Long, Hash> numbered = unorderedTable("numbered", Long.class, Hash.class);
    private final StateMap<OfSubject, Boolean> subjects = table("subjects", OfSubject.class, Boolean.class);
    private final StateValue<Totals> counters = value("totals", Totals.class);
    private final StateMap<Hash, Registration> registrations =
            unorderedTable("entries", Hash.class, Registration.class);
    private final StateMap<Deadline, Boolean> deadlines = table("deadlines", Deadline.class, Boolean.class);
    private final StateMap<AccountId, HolderStatus> nodes =
            unorderedTable("holders", AccountId.class, HolderStatus.class);
    private final StateMap<OfNode, Word> confirmations = table("words", OfNode.class, Word.class);
    private final StateMap<Long, ErasureOrder> issuedOrders = unorderedTable("orders", Long.class, ErasureOrder.class);
    private final StateMap<Long, Long> turns = unorderedTable("turns", Long.class, Long.class);
    private final StateMap<PendingOrder, Boolean> pending = table("pendingOrders", PendingOrder.class, Boolean.class);
    private final StateMap<Long, Withdrawal> withdrawals = table("withdrawals", Long.class, Withdrawal.class);
    private final StateMap<Hash, Boolean> withdrawnCommitments = unorderedTable("withdrawn", Hash.class, Boolean.class);

    // Null in version 1.
    private final StateMap<Long, StoredParty> invitedParties;
    private final StateMap<CopyKey, Copy> copies;

    /** Creates the first version. Instances are stateless. */
    public AttachmentsContract() {
        this(VERSION);
    }

    /** Creates a version: 1, or 2 for protocol 3, which adds private data. */
    @Experimental
    public AttachmentsContract(int version) {
        super(ID.name(), version);
        invitedParties = version == 1 ? null : table("parties", Long.class, StoredParty.class);
        copies = version == 1 ? null : unorderedTable("copies", CopyKey.class, Copy.class);
        labels("en", AttachmentsLabels.ENGLISH);
        labels("nl", AttachmentsLabels.DUTCH);
        voidCall(SetClass.class, this::setClass);
        voidCall(AllowReading.class, this::allow);
        voidCall(Register.class, this::register);
        call(Erase.class, (call, context) -> orders(copiesOfSender(context)).erase(call, context));
        voidCall(
                CancelErasure.class,
                (call, context) -> orders(copiesOfSender(context)).handleCancel(call, context));
        voidCall(Expire.class, this::expire);
        voidCall(KeepUntil.class, this::keepUntil);
        voidCall(SetHold.class, this::hold);
        voidCall(CheckIn.class, custodians()::checkIn);
        voidCall(Confirm.class, orders()::confirm);
        voidCall(AnchorLog.class, this::anchorLog);
        voidCall(WithdrawDeposits.class, this::withdraw);
        query(EntryOf.class, (of, state) -> entries().find(state, of.commitment()));
        query(EntriesFrom.class, this::entriesFrom);
        query(EntriesAbout.class, this::entriesAbout);
        query(RulesOf.class, (of, state) -> custodians().rules(state, of.dataClass()));
        query(RequireReader.class, this::requireReader);
        query(ReceiptOf.class, (of, state) -> orders().receipt(state, of.order()));
        query(OrderInTurn.class, (of, state) -> orders().inTurn(state, of.turn()));
        query(LogRootOf.class, (of, state) -> logRoots.get(state, new OfNode(of.node(), of.day())));
        query(CustodianTasksOf.class, (of, state) -> custodians().duties(state, of.node()));
        query(DueFor.class, this::dueFor);
        query(WithdrawalsAfter.class, (after, state) -> withdrawn().after(state, after.number()));
        if (version > 1) {
            addPrivateData();
        }
    }

    /** Registers what version 2 adds. */
    private void addPrivateData() {
        labels("en", AttachmentsLabels.PARTIES_ENGLISH);
        labels("nl", AttachmentsLabels.PARTIES_DUTCH);
        voidCall(InviteParties.class, this::inviteParties);
        query(FindParties.class, parties().orElseThrow()::find);
        query(PartiesOf.class, this::partiesOf);
    }

    // The helpers are table views, created on each use. As fields, they would count as in-memory contract state.

    private AttachmentCounters totals() {
        return new AttachmentCounters(counters);
    }

    private AttachmentEntries entries() {
        return entries(Optional.empty());
    }

    private AttachmentEntries entries(Optional<PartyCopies> party) {
        return new AttachmentEntries(registrations, deadlines, party);
    }

    private Optional<PartyRegistry> parties() {
        return Optional.ofNullable(invitedParties).map(table -> new PartyRegistry(table, copies));
    }

    private Optional<PartyCopies> copiesOfSender(CallContext context) {
        return parties().flatMap(registry -> registry.copiesOf(context, context.sender()));
    }

    private WithdrawnDeposits withdrawn() {
        return new WithdrawnDeposits(withdrawals, withdrawnCommitments);
    }

    private CustodianRegistry custodians() {
        return new CustodianRegistry(nodes, confirmations, classes, totals(), parties());
    }

    private ErasureOrders orders() {
        return orders(Optional.empty());
    }

    private ErasureOrders orders(Optional<PartyCopies> party) {
        return new ErasureOrders(issuedOrders, turns, pending, entries(party), custodians(), totals());
    }

    /** Counts the cancellable erasure orders of the first 1,000 organisations that have a class or private data, up to 100 each. Used for metrics. */
    public SortedMap<String, Integer> countPendingOrders(StateReader state) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (StateMap.Entry<Responsible, Boolean> row :
                organisations.entries(state).first(StateMap.MAX_LIST)) {
            String name = row.key().organisation();
            counts.put(
                    name,
                    pending.entries(state).under(name).first(MAX_COUNTED_ORDERS).size());
        }
        if (invitedParties != null) {
            for (StateMap.Entry<Long, StoredParty> row :
                    invitedParties.entries(state).first(StateMap.MAX_LIST)) {
                String id = new PartyCopies(copies, row.key()).id();
                int count = pending.entries(state)
                        .under(id)
                        .first(MAX_COUNTED_ORDERS)
                        .size();
                counts.merge(row.value().organisation(), count, Integer::sum);
            }
        }
        return counts;
    }

    /** Returns the day number of an instant, as used by {@link AnchorLog}. */
    public static long dayOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), SECONDS_PER_DAY);
    }

    /**
     * Returns the keyless account that represents an organisation as an attachment's subject. The class's grants then also
     * apply to roles in that organisation's scope, once it has its own class.
     */
    public static AccountId addressee(String organisation) {
        return new AccountId(Sha256.hash(Bytes.utf8(ADDRESSEE_TAG + organisation)));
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

    private List<String> dueFor(DueFor request, StateReader state) {
        List<String> holdsFor = custodians().duties(state, request.node()).holdsFor();
        Stream<String> candidates = holdsFor.contains(EVERY_ORGANISATION)
                ? organisations.entries(state).first(StateMap.MAX_LIST).stream()
                        .map(row -> row.key().organisation())
                : holdsFor.stream();
        Stream<String> parties = parties().stream()
                .flatMap(registry -> registry.servedBy(state, request.node()).stream())
                .filter(party -> orders().isDue(state, new PartyCopies(copies, party.number()).id(), request.now()))
                .map(Directory.Organisation::name);
        return Stream.concat(candidates.filter(name -> orders().isDue(state, name, request.now())), parties)
                .distinct()
                .toList();
    }

    /** Returns an organisation's copies of private data if one of its orders for them is due. */
    private Optional<PartyCopies> copiesDue(StateReader state, String organisation, Instant now) {
        return parties()
                .flatMap(registry -> registry.copiesOf(state, organisation))
                .filter(party -> orders().isDue(state, party.id(), now));
    }

    private void expire(Expire call, CallContext context) throws ContractRevert {
        Optional<PartyCopies> party = copiesDue(context, call.organisation(), context.timestamp());
        // Retention classes come first, or a controller could queue its orders ahead of the governors'.
        if (party.isPresent() && !orders().isDue(context, call.organisation(), context.timestamp())) {
            orders(party).expire(new Expire(party.get().id()), context);
        } else if (custodians()
                .partiesOf(new DataClass(call.organisation(), ""))
                .isEmpty()) {
            orders().expire(call, context); // with a party's id, this would erase the copies of all parties
        }
    }

    private void inviteParties(InviteParties call, CallContext context) throws ContractRevert {
        Parties set = Parties.parse(call.parties()).orElseThrow(() -> new ContractRevert(new NotAParty()));
        PartyRegistry.requireNodeOf(context, set);
        custodians().invite(context, set);
    }

    private List<Party> partiesOf(PartiesOf request, StateReader state) throws ContractRevert {
        return Parties.of(entries().known(state, request.commitment()).terms().dataClass())
                .map(set -> parties().orElseThrow().describe(state, request.commitment(), set))
                .orElse(List.of());
    }

    private void anchorLog(AnchorLog anchor, CallContext context) throws ContractRevert {
        OfNode key = new OfNode(context.sender(), anchor.day());
        boolean isNamedByAClass =
                custodians().duties(context, key.node()).confirmed().isPresent();
        require(isNamedByAClass, new WrongWord());
        require(logRoots.get(context, key).isEmpty(), new WrongWord());
        boolean isPastDay = anchor.day() >= 0 && anchor.day() < dayOf(context.timestamp());
        require(isPastDay, new WrongWord());
        logRoots.put(context, key, anchor.log());
    }

    /** Returns a node's organisation from the member directory if the ledger has one, otherwise its validator name. */
    public static Optional<String> organisationOf(NodeId node, Optional<Directory> members, ValidatorSet validators) {
        if (members.isPresent()) {
            return members.get().organisationOf(node);
        }
        return validators.validators().stream()
                .filter(validator -> validator.node().equals(node))
                .map(Validator::name)
                .findFirst();
    }

    /**
     * Returns whether a custodian's node still belongs to the organisation under which the class listed it. Admission alone is
     * not enough, because any gatekeeper can readmit a removed node's key.
     */
    public static boolean isOfItsOrganisation(
            Custodian custodian, Optional<Directory> members, ValidatorSet validators) {
        return organisationOf(new NodeId(custodian.node()), members, validators)
                .equals(Optional.of(custodian.organisation()));
    }

    /** Empty on a ledger without the members contract. */
    private static Optional<Directory> members(CallContext context) throws ContractRevert {
        return ((SystemContext) context).hasCall(MembersContract.ID.name(), "")
                ? Optional.of(context.query(new MembersContract.AllMembers()))
                : Optional.empty();
    }

    private static ValidatorSet validators(CallContext context) {
        return ((SystemContext) context).config().validators();
    }

    private void setClass(SetClass call, CallContext context) throws ContractRevert {
        DataClass dataClass = call.dataClass();
        custodians().requireController(context, dataClass);
        Optional<Directory> members = members(context);
        StoredClass old = classes.get(context, dataClass).orElse(StoredClass.NONE);

        List<Custodian> named = inviteNodes(call, old, members, context);
        requireCustodyIsPossible(named, dataClass, context);
        List<Custodian> former = new ArrayList<>(old.nodesLeftOutBy(call.nodes(), context.timestamp()));
        if (named.size() + former.size() > CustodianRegistry.MAX_CUSTODIANS) {
            // Otherwise one controller could fill a class with unused keys and prevent later controllers from assigning
            // nodes.
            former.removeIf(
                    node -> custodians().consentOf(context, node, dataClass).isEmpty());
        }
        named.addAll(former);
        require(named.size() <= CustodianRegistry.MAX_CUSTODIANS, new OutOfBounds(CustodianRegistry.MAX_CUSTODIANS));

        Instant noOrderBefore = old.noOrderBefore();
        if (call.cancellationHours() < old.cancellationHours()) {
            // Otherwise a stolen key could set the period to zero and erase immediately.
            noOrderBefore = old.earliestErasure(context.timestamp());
            orders().announce(context, dataClass, new CancellationPeriodShortened(dataClass, call.cancellationHours()));
        }
        if (call.days() < old.days()) {
            orders().announce(context, dataClass, new ClassTermShortened(dataClass, call.days()));
        }
        StoredClass next = new StoredClass(call.days(), call.cancellationHours(), noOrderBefore, named, old.grants());
        if (!next.equals(old)) {
            ActionTracker.replace(context, CLASS_CHANGE, classes.stateKey(dataClass));
        }
        classes.put(context, dataClass, next);
        organisations.put(context, new Responsible(dataClass.organisation()), true);
    }

    /** Allows the nodes listed in the call to check in, and returns each with its organisation. */
    private List<Custodian> inviteNodes(
            SetClass call, StoredClass old, Optional<Directory> members, CallContext context) throws ContractRevert {
        boolean mayHaveEntries = !old.equals(StoredClass.NONE);
        List<Custodian> named = new ArrayList<>();
        for (PublicKey node : call.nodes().stream().distinct().toList()) {
            String organisation = organisationOf(new NodeId(node), members, validators(context))
                    .orElseThrow(() -> new ContractRevert(new NoCustody()));
            named.add(new Custodian(node, organisation, Optional.empty()));
            custodians().invite(context, node);
            if (mayHaveEntries && !old.names(node)) {
                custodians().onAddedToClass(context, node, call.dataClass());
            }
        }
        return named;
    }

    /** One node is enough on a single-validator ledger. */
    private static void requireCustodyIsPossible(List<Custodian> named, DataClass dataClass, CallContext context)
            throws ContractRevert {
        int needed = Math.min(MIN_CUSTODIANS, validators(context).size());
        boolean hasOwnNode = named.stream().anyMatch(node -> node.organisation().equals(dataClass.organisation()));
        require(named.size() >= needed && hasOwnNode, new NoCustody());
    }

    /** A grant replaces the one with the same role and purpose. Expired grants are dropped, including the new one. */
    private void allow(AllowReading call, CallContext context) throws ContractRevert {
        custodians().requireController(context, call.dataClass());
        StoredClass old = custodians().stored(context, call.dataClass());
        ReadGrant added = call.grant();
        if (!old.grants().contains(added)) {
            String kind = "reading by " + added.role() + " for " + added.purpose();
            ActionTracker.replace(context, kind, classes.stateKey(call.dataClass()));
        }
        List<ReadGrant> grants = new ArrayList<>(old.grants());
        grants.removeIf(
                grant -> grant.role().equals(added.role()) && grant.purpose().equals(added.purpose()));
        grants.add(added);
        grants.removeIf(grant -> !grant.until().isAfter(context.timestamp()));
        require(grants.size() <= MAX_GRANTS, new OutOfBounds(MAX_GRANTS));
        classes.put(context, call.dataClass(), old.withGrants(grants));
    }

    private void register(Register call, CallContext context) throws ContractRevert {
        if (!((SystemContext) context).isAttachmentCall()) {
            // Otherwise any account could make custodians store its files for years, bypassing all contracts.
            throw LibraryReverts.of("only-for-the-ledger");
        }
        DepositTerms terms = call.deposit().terms();
        Hash commitment = call.deposit().commitment();
        Instant now = context.timestamp();
        boolean fitsTheCall = terms.depositor().equals(context.sender())
                && terms.kind().equals(call.kind())
                && terms.dataClass().name().equals(call.className());
        require(fitsTheCall, new WrongDeposit());
        if (entries().find(context, commitment).isPresent()) {
            // A later call may reference it again, unless it is erased; for private data, by the sender's party.
            entries(copiesOfSender(context)).live(context, commitment);
            return;
        }
        require(!now.isAfter(terms.validUntil()) && !withdrawn().contains(context, commitment), new WrongDeposit());
        Optional<Parties> parties = custodians().partiesOf(terms.dataClass());
        if (parties.isPresent()) {
            Optional<Long> own =
                    PartyRegistry.memberOf(context, context.sender()).map(Directory.Organisation::number);
            require(own.equals(Optional.of(parties.get().sender())), new WrongDeposit());
            custodians().invite(context, parties.get());
        }
        ClassRules rules = custodians().rules(context, terms.dataClass());
        requireCustody(call.deposit(), rules, context);
        if (terms.replaces().isPresent()) {
            replace(context, entries().live(context, terms.replaces().get()), terms, commitment);
        }

        // A retention period that ended within the cancellation period would be an uncancellable erasure.
        Instant endOfTerm = parties.isPresent() ? PartyRegistry.NEVER : now.plus(Duration.ofDays(rules.days()));
        Instant earliest = custodians().earliestErasure(context, terms.dataClass(), now);
        Instant until = endOfTerm.isBefore(earliest) ? earliest : endOfTerm;
        entries().put(context, Registration.fresh(commitment, terms, now, until));
        subjects.put(context, new OfSubject(terms.subject(), commitment), true);
        numbered.put(context, totals().countEntry(context), commitment);
    }

    /** Requires custody signatures, like registration, so that forged deposits cannot consume state. */
    private void withdraw(WithdrawDeposits call, CallContext context) throws ContractRevert {
        for (Deposit deposit : call.deposits()) {
            require(deposit.terms().depositor().equals(context.sender()), new WrongDeposit());
            if (entries().find(context, deposit.commitment()).isEmpty()) {
                requireCustody(
                        deposit, custodians().rules(context, deposit.terms().dataClass()), context);
                withdrawn().add(context, deposit);
            }
        }
    }

    /** Only signatures of current custodians are verified, and only valid ones count. */
    private static void requireCustody(Deposit deposit, ClassRules rules, CallContext context) throws ContractRevert {
        Bytes message = deposit.message(context.chainId());
        Optional<Directory> members = members(context);
        ValidatorSet validators = validators(context);
        List<PublicKey> entitled = rules.present().stream()
                .filter(custodian -> isOfItsOrganisation(custodian, members, validators))
                .map(Custodian::node)
                .toList();
        List<PublicKey> signed = deposit.custody().stream()
                .filter(statement -> entitled.contains(statement.key()))
                .filter(statement -> context.verify(statement.key(), message, statement.signature()))
                .map(TransactionSignature::key)
                .toList();
        require(rules.isCustody(signed, deposit.terms().dataClass().organisation()), new NoCustody());
    }

    /** Links an entry to the version that rectifies it. */
    private void replace(CallContext context, Registration old, DepositTerms terms, Hash newer) throws ContractRevert {
        boolean isSameMatter = old.terms().kind().equals(terms.kind())
                && old.terms().dataClass().equals(terms.dataClass())
                && old.terms().subject().equals(terms.subject());
        require(old.replacedBy().isEmpty() && isSameMatter, new CannotReplace());
        if (!old.terms().depositor().equals(context.sender())) {
            custodians().requireController(context, terms.dataClass());
        }
        entries().put(context, old.withNewer(newer));
    }

    private void keepUntil(KeepUntil call, CallContext context) throws ContractRevert {
        Registration old = entries().live(context, call.commitment());
        require(custodians().partiesOf(old.terms().dataClass()).isEmpty(), new NeverExpires());
        custodians().requireController(context, old.terms().dataClass());
        if (call.until().isAfter(old.until())) {
            ActionTracker.recordWithRank(context, EXTENSION, call.commitment().toBytes());
        } else if (call.until().isBefore(old.until())) {
            ActionTracker.requireNotOverruled(
                    context, EXTENSION, call.commitment().toBytes());
            Instant now = context.timestamp();
            Instant earliest =
                    custodians().stored(context, old.terms().dataClass()).earliestErasure(now);
            boolean mayEraseImmediately = earliest.equals(now);
            require(mayEraseImmediately || !call.until().isBefore(earliest), new TooSoon(earliest));
            orders().announce(context, old.terms().dataClass(), new TermShortened(call.commitment(), call.until()));
        }
        entries().put(context, old.keptUntil(call.until()));
    }

    private void hold(SetHold call, CallContext context) throws ContractRevert {
        Optional<PartyCopies> party = copiesOfSender(context);
        Registration old = entries(party).live(context, call.commitment());
        context.requireRole(
                LEGAL_HOLD, custodians().scopeOf(context, old.terms().dataClass()), Amount.ZERO);
        String action = HOLD + call.reference();
        // One party's holds must not supersede another's.
        Bytes target = entries(party).isOwnCopy(old)
                ? copies.stateKey(
                        new CopyKey(call.commitment(), party.orElseThrow().party()))
                : call.commitment().toBytes();
        List<String> holds = new ArrayList<>(old.holds());
        holds.remove(call.reference());
        if (call.frozen()) {
            holds.add(call.reference());
            context.approvals().recordAction(action, target);
        } else {
            context.approvals().requireNotSuperseded(action, target);
        }
        require(holds.size() <= MAX_HOLDS, new OutOfBounds(MAX_HOLDS));
        entries(party).put(context, old.withHolds(holds));
        if (call.frozen()) {
            for (long order : old.pendingOrders()) {
                orders(party).cancel(context, order);
            }
        }
    }

    private Registration requireReader(RequireReader request, StateReader state) throws ContractRevert {
        Registration entry = entries().live(state, request.commitment());
        DataClass dataClass = entry.terms().dataClass();
        if (custodians().partiesOf(dataClass).isPresent()) {
            AttachmentEntries ofReader = entries(parties().orElseThrow().copiesOf(state, request.reader()));
            require(ofReader.isOwnCopy(entry), new NotAParty());
            ofReader.live(state, request.commitment());
            return entry;
        }
        List<ReadGrant> grants = custodians().stored(state, dataClass).grants();
        boolean isKept = request.at().isBefore(entry.until()) || !entry.holds().isEmpty();
        require(isKept, new MayNotRead(request.purpose()));
        boolean isSubject = request.reader().equals(entry.terms().subject());
        boolean mayRead = isSubject
                || isGranted(request, grants, dataClass.organisation(), state)
                || addressed(entry, state)
                        .filter(receiver -> isGranted(request, grants, receiver, state))
                        .isPresent();
        require(mayRead, new MayNotRead(request.purpose()));
        return entry;
    }

    /** The organisation whose {@link #addressee} is the subject of an entry. */
    private Optional<String> addressed(Registration entry, StateReader state) {
        return organisations.entries(state).first(StateMap.MAX_LIST).stream()
                .map(row -> row.key().organisation())
                .filter(name -> addressee(name).equals(entry.terms().subject()))
                .findFirst();
    }

    private static boolean isGranted(RequireReader request, List<ReadGrant> grants, String scope, StateReader state) {
        return grants.stream()
                .filter(grant -> grant.purpose().equals(request.purpose()))
                .filter(grant -> request.at().isBefore(grant.until()))
                .anyMatch(grant -> hasRole(request, grant.role(), scope, state));
    }

    private static boolean hasRole(RequireReader request, String role, String scope, StateReader state) {
        try {
            state.query(new AccessContract.RequireRole(request.reader(), role, scope, Amount.ZERO, request.at()));
            return true;
        } catch (ContractRevert e) {
            return false;
        }
    }
}
