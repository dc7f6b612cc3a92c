package org.tallystick.acceptance;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.EntitlementRecords;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Product;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.claims.SchoolCosts;
import org.tallystick.examples.municipality.Casework;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.examples.voucher.Voucher;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;

/** Random calls of the example contracts. Their values come from small sets, so that they often build on earlier calls. */
final class RandomPlay {
    private static final int PEOPLE = 8;

    private static final Scheme SCHEME = new Scheme(Casework.TOWN + "/sport");
    private static final Product PRODUCT = new Product("ball");

    final PrivateKey officer;
    final PrivateKey shop;
    final List<PrivateKey> people;

    private final SplittableRandom random;
    private final Ledger ledger;
    private final Instant start;
    private long round;

    /** A call and who sends it. */
    record Move(PrivateKey sender, Call<?> call) {}

    RandomPlay(long seed, LocalCluster cluster) {
        random = new SplittableRandom(seed);
        ledger = cluster.node(0);
        start = ledger.now().minusSeconds(60);
        officer = cluster.accountKey("officer");
        shop = cluster.accountKey("shop");
        people = IntStream.range(0, PEOPLE)
                .mapToObj(number -> cluster.accountKey("person " + number))
                .toList();
    }

    static AccountId id(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    /** One move of every kind, in a random order. */
    List<Move> nextRound() {
        round++;
        List<Move> moves = new ArrayList<>(simpleMoves());
        moves.addAll(voucherMoves());
        moves.addAll(entitlementMoves());
        moves.addAll(caseworkMoves());
        Collections.shuffle(moves, new Random(random.nextLong()));
        return moves;
    }

    private List<Move> simpleMoves() {
        SchoolCosts.Bill bill = new SchoolCosts.Bill("child " + round, "NL00TEST0123456789", scan());
        LocalDate delivery = LocalDate.of(2030, 1, 1).plusDays(random.nextInt(2_000));
        return List.of(
                new Move(person(), new Guestbook.Write("gr\u00fc\u00dfe \ud83d\ude00 " + random.nextInt())),
                new Move(person(), new SchoolCosts.Claim(Attachment.of(bill), amount(500))),
                new Move(person(), new Auction.Bid(random.nextInt(Auction.LOTS), amount(20), delivery)),
                new Move(person(), new Auction.Report(random.nextInt(-1, 6))));
    }

    private List<Move> voucherMoves() {
        Voucher.Payment payment = new Voucher.Payment(id(officer), id(shop), amount(300));
        return List.of(
                new Move(officer, new Voucher.Open(random.nextInt(6) == 0 ? start : end())),
                new Move(officer, new Voucher.Admit(id(shop))),
                new Move(officer, new Voucher.Issue(id(person()), amount(2_000))),
                new Move(person(), new Voucher.Pay(payment)),
                new Move(shop, new Voucher.Collect(sign(person(), new Voucher.Consent(payment, round, end())))));
    }

    private List<Move> entitlementMoves() {
        var terms = new EntitlementRecords.Terms(start, end(), Amount.of(1_000_000), Amount.of(9_000), Amount.of(2), 1);
        var state = random.nextInt(8) == 0 ? EntitlementRecords.State.PAUSED : EntitlementRecords.State.ACTIVE;
        PrivateKey holder = person();
        Owner owner = new Owner(SCHEME, id(holder).hash());
        var purchase = new EntitlementRecords.Purchase(SCHEME, id(shop), PRODUCT, amount(300), true);
        var consent = new EntitlementRecords.Consent(purchase, 2 * round, end());
        var pass = new EntitlementRecords.Pass(SCHEME, Optional.empty(), Amount.of(250), 2 * round + 1, end());
        return List.of(
                new Move(officer, new EntitlementRecords.SetScheme(SCHEME, terms, state)),
                new Move(officer, new EntitlementRecords.Admit(SCHEME, id(shop), true, List.of(PRODUCT))),
                new Move(officer, new EntitlementRecords.Issue(owner, id(holder), amount(10_000))),
                new Move(shop, new EntitlementRecords.Pay(sign(buyerOf(2 * round), consent))),
                new Move(
                        shop,
                        new EntitlementRecords.Redeem(sign(buyerOf(2 * round + 1), pass), PRODUCT, amount(300), start)),
                new Move(shop, new EntitlementRecords.Confirm(paymentOf(2 * round - 2))),
                new Move(shop, new EntitlementRecords.Refund(paymentOf(2 * round - 1), amount(90))),
                new Move(mostly(officer), new EntitlementRecords.PayOut(SCHEME, id(shop))));
    }

    private List<Move> caseworkMoves() {
        var offer = new Casework.Offer(
                "Sport",
                Casework.Form.BUDGET,
                amount(900),
                amount(900),
                4,
                17,
                110,
                130,
                List.of(Casework.Trade.SPORT));
        var dossier = new Casework.Dossier(new Casework.Question(Hash.ZERO, "question " + round, ""), scan());
        var first = new Casework.Credential(0, Optional.empty(), 0);
        var next = new Casework.Credential(1, Optional.of(id(person())), 0);
        return List.of(
                new Move(mostly(officer), new Casework.Describe(new Scheme("s" + random.nextInt(5)), offer)),
                new Move(mostly(officer), new Casework.BeginImport()),
                new Move(
                        officer,
                        new Casework.FileDossier(Attachment.of(dossier).about(id(person())), Optional.empty())),
                new Move(officer, new Casework.SetCredential(id(person()).hash(), first, next)));
    }

    private <T extends Statement> Signed<T> sign(PrivateKey signer, T statement) {
        return ledger.state().codec(statement.getClass()).sign(ledger.chainId(), statement, id(signer), signer);
    }

    private PrivateKey person() {
        return people.get(random.nextInt(PEOPLE));
    }

    /** Some people only pay and the others only redeem, so the pause after a payment cannot block every reservation. */
    private PrivateKey buyerOf(long paymentNumber) {
        return people.get((int) (paymentNumber % PEOPLE));
    }

    private PaymentId paymentOf(long number) {
        return new PaymentId(id(buyerOf(number)), number);
    }

    private PrivateKey mostly(PrivateKey entitled) {
        return random.nextInt(4) == 0 ? person() : entitled;
    }

    private Amount amount(int below) {
        return Amount.of(random.nextInt(below));
    }

    private Blob scan() {
        return Blob.of(Bytes.utf8("scan " + random.nextLong()));
    }

    private Instant end() {
        return start.plus(Duration.ofDays(30));
    }
}
