package org.tallystick.application.internal;

import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.QueryResult;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.ResidentSessions;
import org.tallystick.application.Staff;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.application.WorkQueue;
import org.tallystick.application.print.PrintOutbox;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The {@link Kit} implementation of one node, and its components. */
final class RunningKit implements Kit {
    private final IntentVerifier signatures = new IntentVerifier();
    private final ServiceAccount serviceAccount;
    private final String responsible;
    private final Supplier<URI> address;
    private final ProjectedSqlTables lists;
    private final DossierKindRegistry dossierKinds = new DossierKindRegistry();
    private final DossierReadTracker readTracker = new DossierReadTracker();
    private final HandlerExceptionMapper exceptionMapper = new HandlerExceptionMapper();
    private final WorkQueue workQueue = new WorkQueue(this);
    private final ResidentSessionTable residentSessions = new ResidentSessionTable(this::hostTime, this::secret);
    private final PrintOutbox printOutbox = new PrintOutbox(this);
    private final VersionReader reader;
    private final DossierWriter writer;

    // These three are filled before the node starts, and only read afterwards.
    private final Map<String, DossierIndex> indexes = new TreeMap<>();
    private final Map<String, OrderStore> orders = new TreeMap<>();
    private final Map<String, OrderKind> orderKinds = new TreeMap<>();

    RunningKit(ServiceAccount serviceAccount, String responsible, Supplier<URI> address, ProjectedSqlTables lists) {
        this.serviceAccount = serviceAccount;
        this.responsible = responsible;
        this.address = address;
        this.lists = lists;
        this.reader = new VersionReader(serviceAccount, dossierKinds);
        for (String organisation : List.of(serviceAccount.organisation(), responsible)) {
            indexes.put(organisation, new DossierIndex(organisation, serviceAccount, dossierKinds, reader, lists));
            orders.put(organisation, new OrderStore(this, organisation));
        }
        FilingQuotas shares = new FilingQuotas(
                commitment -> serviceAccount.ledger().attachments().isUnreferenced(commitment), serviceAccount::now);
        this.writer = new DossierWriter(dossiersOf(serviceAccount.organisation()), shares);
        dossierKinds.add(Kind.of(StaffName.class).listed().searchedBy(staff -> List.of(staff.name())));
        dossierKinds.add(Kind.of(FiledOrder.class).listed());
        dossierKinds.add(DeviceLog.KIND);
    }

    @Override
    public String organisation() {
        return serviceAccount.organisation();
    }

    @Override
    public String responsible() {
        return responsible;
    }

    @Override
    public AccountId service() {
        return serviceAccount.account();
    }

    @Override
    public URI address() {
        return address.get();
    }

    @Override
    public Ledger ledger() {
        return serviceAccount.ledger();
    }

    @Override
    public <R> R query(Query<R> query) {
        return serviceAccount.query(query);
    }

    @Override
    public Instant now() {
        return serviceAccount.now();
    }

    @Override
    public Instant hostTime() {
        return serviceAccount.hostTime();
    }

    @Override
    public boolean hasRole(AccountId account, String role) {
        LedgerState state = serviceAccount.state();
        ContractCodec access = state.codec(AccessContract.RequireRole.class);
        Bytes question =
                access.encode(new AccessContract.RequireRole(account, role, organisation(), Amount.ZERO, now()));
        return state.queryBlocking(access.id(), question) instanceof QueryResult.Answer;
    }

    @Override
    public Optional<Hash> personOf(AccountId key) {
        return query(new ApprovalsContract.PersonOf(organisation(), key));
    }

    @Override
    public ResidentSessions residents() {
        return residentSessions;
    }

    HandlerExceptionMapper exceptionMapper() {
        return exceptionMapper;
    }

    Staff staff(String organisation, Hash person) {
        return new Staff(
                person,
                dossiersOf(organisation)
                        .find(person, StaffName.class)
                        .map(version -> version.value().name())
                        .orElse(""));
    }

    @Override
    public boolean isSigned(Signed<?> signed, Class<? extends Call<?>> call) {
        ContractCodec codec = ledger().state().codec(call);
        Hash chainId = ledger().chainId();
        return signed.ledger().equals(chainId)
                && signed.contract().equals(codec.id().name())
                && signatures.isSigned(
                        codec.message(chainId, signed.statement(), signed.signer()),
                        signed.signer(),
                        ServiceAccount.await(ledger().state().keys(signed.signer())),
                        signed.signatures());
    }

    @Override
    public Hash secret(String use) {
        return serviceAccount.persistentSecret(use);
    }

    @Override
    public Dossiers dossiers() {
        return dossiersOf(responsible);
    }

    @Override
    public DossierStore dossiersOf(String organisation) {
        return new DossierStore(
                organisation,
                serviceAccount,
                dossierKinds,
                reader,
                readTracker,
                Optional.ofNullable(indexes.get(organisation)));
    }

    @Override
    public WorkQueue workQueue() {
        return workQueue;
    }

    @Override
    public Orders orders() {
        return ordersOf(responsible);
    }

    OrderStore ordersOf(String organisation) {
        return orders.get(organisation);
    }

    @Override
    public PrintOutbox printService() {
        return printOutbox;
    }

    @Override
    public ProjectedSqlTables lists() {
        return lists;
    }

    void add(OrderKind kind) {
        if (!kind.name().matches("[A-Za-z0-9._-]{1,48}")) {
            throw new IllegalArgumentException(
                    "the name of an order kind must have 1 to 48 letters, digits and ._-, not " + kind.name());
        }
        if (kind.openFor().toMillis() <= 0 || kind.openFor().compareTo(ApprovalsContract.MAX_OPEN) > 0) {
            throw new IllegalArgumentException("an order stays open for at most " + ApprovalsContract.MAX_OPEN);
        }
        if (orderKinds.putIfAbsent(kind.name(), kind) != null) {
            throw new IllegalArgumentException("an order kind named " + kind.name() + " is already registered");
        }
    }

    Optional<OrderKind> orderKind(String name) {
        return Optional.ofNullable(orderKinds.get(name));
    }

    void requireRegistered(OrderKind kind) {
        if (!orderKinds.containsKey(kind.name())) {
            throw new IllegalArgumentException(
                    kind.name() + " is not a registered kind of order; pass it to Definition.order");
        }
    }

    ServiceAccount link() {
        return serviceAccount;
    }

    DossierKindRegistry dossierKinds() {
        return dossierKinds;
    }

    DossierReadTracker seen() {
        return readTracker;
    }

    VersionReader reader() {
        return reader;
    }

    DossierWriter writer() {
        return writer;
    }

    Collection<DossierIndex> indexes() {
        return indexes.values();
    }
}
