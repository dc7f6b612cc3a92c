package org.tallystick.examples.municipality.harness;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.ProofResult;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Kit;
import org.tallystick.application.SqlTables;
import org.tallystick.application.WorkQueue;
import org.tallystick.application.print.PrintOutbox;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract.RequireRole;
import org.tallystick.contract.approvals.ApprovalsContract.PersonOf;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.ContractTestHarness;

/** The application kit of one organisation's node in the test harness. */
public final class HarnessKit implements Kit {
    private static final Genesis CLOSED_NETWORK = closedNetwork();

    /** The town's organisation. */
    public static final String TOWN = ContractTestHarness.ORGANISATION;

    private final TownHarnessLedger chain;
    private final String organisation;
    private final HarnessOrders orders;
    private final WorkQueue workQueue = new WorkQueue(this);
    private final HarnessResidentSessions residentSessions = new HarnessResidentSessions(this);
    private final PrintOutbox printOutbox = new PrintOutbox(this);
    private String rootOfSecrets = "secret";

    /** The town's own. */
    public HarnessKit(TownHarnessLedger chain) {
        this(chain, TOWN);
    }

    /** That of an organisation with dossiers and orders of its own. */
    public HarnessKit(TownHarnessLedger chain, String organisation) {
        this(
                organisation,
                new HarnessOrders(
                        chain, new HarnessDossiers(chain, organisation, organisation), new LinkedHashMap<>()));
    }

    private HarnessKit(String organisation, HarnessOrders orders) {
        this.chain = orders.ledger();
        this.organisation = organisation;
        this.orders = orders;
    }

    /** That of another organisation, which reads the town's orders and listed dossiers. */
    public HarnessKit auditedBy(String auditor) {
        HarnessDossiers listed = new HarnessDossiers(chain, organisation, auditor);
        return new HarnessKit(auditor, new HarnessOrders(chain, listed, orders.steps()));
    }

    TownHarnessLedger chain() {
        return chain;
    }

    @Override
    public String organisation() {
        return organisation;
    }

    @Override
    public String responsible() {
        return dossiers().owner();
    }

    @Override
    public AccountId service() {
        return orders.service();
    }

    @Override
    public URI address() {
        return URI.create("http://127.0.0.1");
    }

    /** It has only the chain's id, its head, the codecs, and a genesis that lists members. */
    @Override
    public Ledger ledger() {
        LedgerState state =
                only(LedgerState.class, Map.of("codec", given -> TownHarnessLedger.codecOf((Class<?>) given[0])));
        return only(
                Ledger.class,
                Map.of(
                        "chainId",
                        none -> ContractTestHarness.CHAIN,
                        "genesis",
                        none -> CLOSED_NETWORK,
                        "state",
                        none -> state,
                        "head",
                        none -> head(),
                        "prove",
                        none -> emptyProof()));
    }

    private static Genesis closedNetwork() {
        Governor governor = new Governor("bench", AccountCodec.idOf(keyOf("governor")), keyOf("recovery"));
        return Genesis.builder("bench", "none", Instant.EPOCH)
                .validator(new Validator("bench", keyOf("votes"), new NodeId(keyOf("node"))))
                .governance(new Governance(List.of(governor), 1, 1))
                .closedNetwork()
                .build();
    }

    private static PublicKey keyOf(String use) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(use)).toArray()).publicKey();
    }

    /** The harness has no blocks, so this proves nothing. */
    private static CompletableFuture<ProofResult> emptyProof() {
        Hash none = Hash.ZERO;
        PublicKey proposer = PrivateKey.fromSeed(none.toArray()).publicKey();
        BlockHeader header =
                new BlockHeader(none, 1, none, 0, proposer, 0, none, none, none, none, none, none, Bytes.EMPTY);
        Proof proof = new Proof(List.of(), header, Bytes.EMPTY, Optional.empty(), List.of());
        return CompletableFuture.completedFuture(new ProofResult.Created(proof));
    }

    private BlockRef head() {
        long height = chain.harness().nextHeight() - 1;
        return new BlockRef(height, ContractTestHarness.hashOf(height), Hash.ZERO, now());
    }

    private static <T> T only(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> {
            if (!methods.containsKey(method.getName())) {
                throw new UnsupportedOperationException(method.getName() + " needs a node");
            }
            return methods.get(method.getName()).apply(given);
        }));
    }

    @Override
    public <R> R query(Query<R> query) {
        chain.race().step();
        return chain.query(query);
    }

    @Override
    public Instant now() {
        return chain.harness().now();
    }

    @Override
    public boolean hasRole(AccountId account, String role) {
        try {
            chain.harness().query(new RequireRole(account, role, organisation, Amount.ZERO, now()));
            return true;
        } catch (ContractRevert missing) {
            return false;
        }
    }

    @Override
    public Optional<Hash> personOf(AccountId key) {
        return query(new PersonOf(organisation, key));
    }

    @Override
    public HarnessResidentSessions residents() {
        return residentSessions;
    }

    @Override
    public boolean isSigned(Signed<?> signed, Class<? extends Call<?>> call) {
        return chain.harness().sign(signed.signer(), signed.statement()).equals(signed);
    }

    @Override
    public Hash secret(String use) {
        return Sha256.hash(Bytes.utf8(rootOfSecrets + " of " + responsible() + " for " + use));
    }

    /** From now on all secrets are others, as when the service's key is lost. */
    public void loseSecrets() {
        rootOfSecrets = "next " + rootOfSecrets;
    }

    @Override
    public HarnessDossiers dossiers() {
        return orders.dossiers();
    }

    @Override
    public Dossiers dossiersOf(String other) {
        return new HarnessDossiers(chain, other, organisation);
    }

    @Override
    public WorkQueue workQueue() {
        return workQueue;
    }

    @Override
    public HarnessOrders orders() {
        return orders;
    }

    @Override
    public PrintOutbox printService() {
        return printOutbox;
    }

    @Override
    public SqlTables lists() {
        return new HarnessLists(chain);
    }
}
