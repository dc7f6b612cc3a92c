package org.tallystick.examples.municipality.bench;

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
import org.tallystick.application.Lists;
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
import org.tallystick.testkit.ContractBench;

/** The kit of one organisation's node on a bench. */
public final class BenchKit implements Kit {
    private static final Genesis CLOSED_NETWORK = closedNetwork();

    /** The town's organisation. */
    public static final String TOWN = ContractBench.ORGANISATION;

    private final BenchLedger chain;
    private final String organisation;
    private final BenchOrders orders;
    private String rootOfSecrets = "secret";

    /** The town's own. */
    public BenchKit(BenchLedger chain) {
        this(chain, TOWN);
    }

    /** That of an organisation with dossiers and orders of its own. */
    public BenchKit(BenchLedger chain, String organisation) {
        this(
                organisation,
                new BenchOrders(chain, new BenchDossiers(chain, organisation, organisation), new LinkedHashMap<>()));
    }

    private BenchKit(String organisation, BenchOrders orders) {
        this.chain = orders.ledger();
        this.organisation = organisation;
        this.orders = orders;
    }

    /** That of another organisation, which reads the town's orders and listed dossiers. */
    public BenchKit auditedBy(String auditor) {
        BenchDossiers listed = new BenchDossiers(chain, organisation, auditor);
        return new BenchKit(auditor, new BenchOrders(chain, listed, orders.steps()));
    }

    BenchLedger chain() {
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
        LedgerState state = only(LedgerState.class, Map.of("codec", given -> BenchLedger.codecOf((Class<?>) given[0])));
        return only(
                Ledger.class,
                Map.of(
                        "chainId",
                        none -> ContractBench.CHAIN,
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

    /** A bench has no blocks, so this proves nothing. */
    private static CompletableFuture<ProofResult> emptyProof() {
        Hash none = Hash.ZERO;
        PublicKey proposer = PrivateKey.fromSeed(none.toArray()).publicKey();
        BlockHeader header =
                new BlockHeader(none, 1, none, 0, proposer, 0, none, none, none, none, none, none, Bytes.EMPTY);
        Proof proof = new Proof(List.of(), header, Bytes.EMPTY, Optional.empty(), List.of());
        return CompletableFuture.completedFuture(new ProofResult.Made(proof));
    }

    private BlockRef head() {
        long height = chain.bench().nextHeight() - 1;
        return new BlockRef(height, ContractBench.hashOf(height), Hash.ZERO, now());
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
        return chain.bench().now();
    }

    @Override
    public boolean hasRole(AccountId account, String role) {
        try {
            chain.bench().query(new RequireRole(account, role, organisation, Amount.ZERO, now()));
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
    public boolean isSigned(Signed<?> signed, Class<? extends Call<?>> call) {
        return chain.bench().sign(signed.signer(), signed.statement()).equals(signed);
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
    public BenchDossiers dossiers() {
        return orders.dossiers();
    }

    @Override
    public Dossiers dossiersOf(String other) {
        return new BenchDossiers(chain, other, organisation);
    }

    @Override
    public BenchOrders orders() {
        return orders;
    }

    @Override
    public Lists lists() {
        return new BenchLists(chain);
    }
}
