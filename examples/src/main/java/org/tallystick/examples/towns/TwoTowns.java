package org.tallystick.examples.towns;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RevertedException;
import org.tallystick.api.Subscription;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.governance.Change;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.model.Validator;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.support.AtomicFiles;

/**
 * Cross-chain example: Anna pays in Gouda with a city pass from Delft, and the towns settle on a shared ledger. Both hosts run
 * in one process; in production, each town runs its {@link TownHost} on a separate machine.
 */
public final class TwoTowns {
    private static final long TIMEOUT_MINUTES = 2;

    final PrivateKey anna = newKey();
    final PrivateKey ticket = newKey();
    final AccountId museum = idOf(newKey());

    private final TownHost delft;
    private final TownHost gouda;
    private final Consumer<String> out;

    TwoTowns(TownPair towns, Consumer<String> out) {
        this.delft = towns.delft;
        this.gouda = towns.gouda;
        this.out = out;
    }

    /** Runs the scenario in a temporary directory. */
    public static void main(String[] args) throws Exception {
        Path directory = Files.createTempDirectory("two-towns");
        try (TownPair towns = new TownPair(directory, Map.of())) {
            towns.createLedgers();
            System.out.println("Delft and Gouda each have a ledger, and share a third.");
            new TwoTowns(towns, System.out::println).runScenario();
        } finally {
            AtomicFiles.deleteTree(directory);
        }
    }

    void runScenario() throws Exception {
        Proven<CityPass.Reserved> reservation = visit();
        spendTwice();
        replayAndForge(reservation);
        changeValidators(reservation);
        settle();
    }

    private Proven<CityPass.Reserved> visit() throws Exception {
        call(delft.on(delft.own()), new CityPass.Issue(idOf(anna), euros(100)));
        Proven<CityPass.Reserved> reservation = reserve(euros(30));
        out.accept("Anna moves 30 of her 100 euros in Delft to a ticket. Gouda learns only its key and that amount.");
        await(gouda.own(), new CityPass.TicketOf(idOf(ticket)), euros(30));
        call(gouda.own().account(ticket), new CityPass.PayWithTicket(museum, euros(12)));
        await(delft.settlement(), new Settlement.PositionOf("delft"), new Settlement.Position(euros(18), euros(12)));
        out.accept(
                "She pays 12 euros at a museum in Gouda. Delft owes 12 euros, and is told neither for whom nor where.");
        return reservation;
    }

    /** The relays deliver the event. This method also creates a proof manually, to simulate attacks with it. */
    Proven<CityPass.Reserved> reserve(Amount amount) throws Exception {
        Receipt receipt = call(delft.own().account(anna), new CityPass.Reserve(idOf(ticket), amount));
        return prove(
                receipt.transactionId(),
                new CityPass.Reserved(delft.settlement().chainId(), idOf(ticket), amount));
    }

    private Proven<CityPass.Reserved> prove(Hash transaction, CityPass.Reserved event) throws Exception {
        Ledger source = delft.own();
        BridgeContract.Client client = clientOfDelft();
        Proof proof = source.prove(
                        ProofRequest.receipt(transaction).since(client.epoch()).linking(client.height()))
                .get()
                .resultOrThrow();
        return new Proven<>("delft", event, 0, proof.toBytes());
    }

    private void spendTwice() throws Exception {
        attempt("Paying 80 euros in Delft", delft.own().account(anna), new CityPass.Pay(museum, euros(80)));
        attempt("Paying 19 more in Gouda", gouda.own().account(ticket), new CityPass.PayWithTicket(museum, euros(19)));
        attempt("Using the ticket in Delft", delft.own().account(ticket), new CityPass.PayWithTicket(museum, euros(1)));
    }

    private void replayAndForge(Proven<CityPass.Reserved> real) throws Exception {
        AccountClient attacker = gouda.on(gouda.settlement());
        attempt("Submitting the same proof again", attacker, new Settlement.Guarantee(real));

        CityPass.Reserved more = new CityPass.Reserved(real.event().destination(), idOf(ticket), euros(3_000));
        Proof proof = Proof.read(real.proof());
        Claim.Ended ended = (Claim.Ended) proof.claims().get(0);
        Receipt receipt = ended.receipt();
        Receipt forged = new Receipt(
                Hash.ZERO,
                receipt.height(),
                receipt.index(),
                receipt.outcome(),
                receipt.resourcesUsed(),
                List.of(new CityPass().codec().encode(more)),
                receipt.salt());
        List<Claim> claims = List.of(new Claim.Ended(forged, ended.path()));
        Proof forgery = new Proof(proof.steps(), proof.attested(), proof.certificate(), proof.ancestor(), claims);
        attempt(
                "Forging a receipt of 3,000 euros",
                attacker,
                new Settlement.Guarantee(new Proven<>("delft", more, 0, forgery.toBytes())));
    }

    private void changeValidators(Proven<CityPass.Reserved> old) throws Exception {
        Validator retired = delft.own().config().validators().get(0);
        Validator successor = new Validator(retired.name(), delft.nextVotingKey.publicKey(), retired.node());
        TownPair.propose(delft, delft.own(), new Change.ReplaceValidator(retired.key(), successor));
        await(delft.own(), () -> delft.own().config().epoch() == 1);
        reserve(euros(5));
        await(gouda.own(), new CityPass.TicketOf(idOf(ticket)), euros(23));
        out.accept("Delft replaces its voting key. The shared ledger follows it to epoch "
                + clientOfDelft().epoch() + ", and 5 more euros reach the ticket.");
        attempt(
                "Showing a block that the old key has signed",
                gouda.on(gouda.settlement()),
                new BridgeContract.Update("delft", old.proof()));
    }

    private void settle() throws Exception {
        call(gouda.on(gouda.settlement()), new Settlement.Settle("delft", euros(12)));
        await(delft.settlement(), new Settlement.PositionOf("delft"), new Settlement.Position(euros(23), Amount.ZERO));
        out.accept("Gouda confirms Delft's payment of 12 euros. Delft owes nothing, and guarantees 23 euros.");
    }

    BridgeContract.Client clientOfDelft() throws Exception {
        return gouda.settlement()
                .query(new BridgeContract.ClientOf("delft"))
                .get()
                .orElseThrow();
    }

    /** Makes a call that must revert. */
    private void attempt(String what, AccountClient account, Call<?> call) throws Exception {
        try {
            account.callForOutcome(call).get().orThrow();
        } catch (RevertedException e) {
            out.accept(what + " reverts with " + e.code() + ": " + e.getMessage());
            return;
        }
        throw new IllegalStateException(what + " has succeeded");
    }

    private static Receipt call(AccountClient account, Call<?> call) throws Exception {
        return account.call(call).get().receipt();
    }

    static <R> void await(Ledger ledger, Query<R> query, R expected) throws Exception {
        await(ledger, () -> ledger.query(query).get().equals(expected));
    }

    /** Tests a condition now, and after each block. */
    private static void await(Ledger ledger, Callable<Boolean> condition) throws Exception {
        Semaphore blocks = new Semaphore(0);
        Subscription subscription = ledger.chain().subscribe(ledger.head().height(), block -> blocks.release());
        try (subscription) {
            while (!condition.call()) {
                if (!blocks.tryAcquire(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                    throw new TimeoutException("timed out waiting for the relay: "
                            + ledger.health().describe());
                }
            }
        }
    }

    static Amount euros(long whole) {
        return Amount.of(100 * whole);
    }

    static AccountId idOf(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static PrivateKey newKey() {
        return PrivateKey.generate(new SecureRandom());
    }
}
