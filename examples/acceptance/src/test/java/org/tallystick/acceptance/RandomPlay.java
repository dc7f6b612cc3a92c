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
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.claims.SchoolCosts;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Offers;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.examples.voucher.Voucher;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.node.cluster.LocalCluster;

/** Random calls of the example contracts. Their values come from small sets, so that they often build on earlier calls. */
final class RandomPlay {
    private static final int PEOPLE = 8;

    private static final Scheme SCHEME = new Scheme("municipality/sport");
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
        moves.add(new Move(mostly(officer), describing(SCHEME)));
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
                new Move(person(), new Idioms.Inspect()),
                new Move(
                        person(),
                        new Idioms.Compute(
                                random.nextInt(), round % 6 == 0 ? Integer.MAX_VALUE : random.nextInt(1, 40))),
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

    /** What the governors decide before the play: a scheme, its shop, and a right for each person, with the officer's letter. */
    List<Call<?>> entitlementSetUp() {
        var governors = new AccessContract.Holder(Entitlement.ISSUER, GovernanceContract.ACCOUNT, SCHEME.name());
        var rules = Rules.money().withPauses(Duration.ZERO, Duration.ZERO);
        List<Call<?>> calls = new ArrayList<>(List.of(
                new AccessContract.GrantToGuest(governors, AccessContract.Terms.UNLIMITED),
                new AccessContract.GrantToGuest(
                        new AccessContract.Holder(Entitlement.CLERK, id(shop), SCHEME.name()),
                        AccessContract.Terms.UNLIMITED),
                new SetScheme(SCHEME, new Terms(start, end(), Amount.of(1_000_000), Amount.of(9_000), rules)),
                describing(SCHEME),
                new SetState(SCHEME, State.ACTIVE),
                new Admit(SCHEME, id(shop), List.of(PRODUCT))));
        for (PrivateKey person : people) {
            calls.add(new Issue(SCHEME, rightOf(person), Quantity.cents(9_000), List.of(id(officer))));
        }
        return calls;
    }

    private List<Move> entitlementMoves() {
        PrivateKey holder = person();
        Instant soon = ledger.now().plus(Duration.ofMinutes(10));
        var key = sign(holder, new Possession(rightOf(holder), Medium.PHONE, -1, soon));
        var activation = new Instruction(new Activate(key), round, soon);
        return List.of(
                new Move(mostly(shop), new Relay(sign(officer, activation))),
                new Move(mostly(shop), new Join(SCHEME)),
                new Move(shop, sale(Mode.RESERVATION, 2 * round, soon)),
                new Move(shop, sale(Mode.UP_TO, 2 * round + 1, soon)),
                new Move(shop, new Cancel(paymentOf(2 * round - 2))),
                new Move(shop, new Refund(paymentOf(2 * round - 1), Quantity.cents(random.nextInt(90)))));
    }

    private Call<?> sale(Mode mode, long number, Instant validUntil) {
        Quantity amount = Quantity.cents(random.nextInt(300));
        var pass = new Pass(mode, Optional.of(id(shop)), PRODUCT, amount, number, validUntil);
        return Pay.of(sign(buyerOf(number), pass));
    }

    private static AccountId rightOf(PrivateKey person) {
        return new AccountId(Sha256.hash(id(person).hash().toBytes()));
    }

    private static Call<?> describing(Scheme scheme) {
        Quantity amount = Quantity.cents(900);
        return new Offers.Describe(
                scheme, new Offer("Sport", Offer.Form.BUDGET, amount, amount, 4, 17, 110, 130, List.of(Trade.SPORT)));
    }

    private <T extends Statement> Signed<T> sign(PrivateKey signer, T statement) {
        return ledger.state().codec(statement.getClass()).sign(ledger.chainId(), statement, id(signer), signer);
    }

    private PrivateKey person() {
        return people.get(random.nextInt(PEOPLE));
    }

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
