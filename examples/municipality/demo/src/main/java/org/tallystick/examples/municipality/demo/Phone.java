package org.tallystick.examples.municipality.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.Ledger;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Deed;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.HolderRecords.SetRecoveryKey;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Town;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Complaint.Topic;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LinkRights;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.NewPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnRight;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.RecoverPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.UseLetter;
import org.tallystick.examples.municipality.requests.CostClaim.ClaimTerms;
import org.tallystick.examples.municipality.requests.CostClaim.Expense;
import org.tallystick.examples.municipality.requests.RequestOperations.AskQuestion;
import org.tallystick.examples.municipality.requests.RequestOperations.ClaimCosts;
import org.tallystick.examples.municipality.requests.RequestOperations.ClaimView;
import org.tallystick.examples.municipality.requests.RequestOperations.Complain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** HTTP client that simulates a parent's web UI. Thread-safe. */
public final class Phone {
    private static final Duration VALIDITY = Duration.ofMinutes(5);

    private static final int LINKS_PER_REQUEST = 25;

    private final DemoTown town;
    private final PrintedCode recoveryCode;
    private final PrintedCode secret;
    private final ApplicationClient client;
    private final Map<AccountId, PrivateKey> keys = new ConcurrentHashMap<>();

    /** The secret is derived with a key of the demo, so that a restart finds the same phone. A browser's is random. */
    private Phone(DemoTown town, PrintedCode recoveryCode) {
        this.town = town;
        this.recoveryCode = recoveryCode;
        this.secret = PrintedCode.of('D', derive(town, recoveryCode));
        this.client = town.client(secret.key(""));
    }

    private static Hash derive(DemoTown town, PrintedCode code) {
        return Sha256.hash(town.key("phones").sign(Bytes.utf8(code.text()).toArray()));
    }

    private NewPhone describe(PrivateKey replaced) {
        AccountId recoveryKey = AccountCodec.idOf(recoveryCode.key("").publicKey());
        Deed handover = new SetRecoveryKey(new Town(DemoTown.TOWN), recoveryKey);
        return new NewPhone(client.account(), sign(replaced, instruction(handover)));
    }

    /** Activates a letter and links all its rights. Idempotent, since the recovery code is derived from the letter. */
    public static Phone activate(DemoTown town, PrintedCode letter) {
        return activate(town, letter, PrintedCode.of(BeneficiaryOperations.RECOVERY_KIND, derive(town, letter)));
    }

    /** Activates a letter on a phone with the given recovery code. */
    public static Phone activate(DemoTown town, PrintedCode letter, PrintedCode recoveryCode) {
        Phone phone = new Phone(town, recoveryCode);
        PrivateKey key = LetterKeys.signInKey(letter);
        town.client(key).call(new UseLetter(phone.describe(key)));
        phone.link();
        return phone;
    }

    /** Returns a client signed in with the phone's key. */
    public ApplicationClient client() {
        return client;
    }

    /** Returns the recovery code shown at activation. */
    public PrintedCode recoveryCode() {
        return recoveryCode;
    }

    /** Returns the parent's view of the household. */
    public OwnFamily family() {
        return client.call(new MyFamily());
    }

    /** Links the rights that have no key yet, as the page does whenever it is opened. */
    public void link() {
        PrivateKey key = recoveryCode.key("");
        List<Signed<Instruction>> activations = openRights().stream()
                .filter(right -> right.card().isEmpty())
                .map(right -> sign(key, instruction(new Activate(possession(right.id())))))
                .toList();
        for (int from = 0; from < activations.size(); from += LINKS_PER_REQUEST) {
            client.call(
                    new LinkRights(activations.subList(from, Math.min(activations.size(), from + LINKS_PER_REQUEST))));
        }
    }

    private List<OwnRight> openRights() {
        List<OwnRight> rights = family().rights().stream()
                .filter(right -> right.keyPurpose().isPresent())
                .toList();
        rights.forEach(
                right -> keys.put(right.id(), secret.key(right.keyPurpose().orElseThrow())));
        return rights;
    }

    /** Returns the payment key for a right. */
    public PrivateKey keyOf(AccountId right) {
        if (!keys.containsKey(right)) {
            link();
        }
        return Objects.requireNonNull(keys.get(right), "the letter of this phone does not open the right");
    }

    /** Migrates to a new phone. This one stops working. */
    public Phone moveToNewPhone() {
        return recover(town, recoveryCode);
    }

    /** Enters a recovery code on a new phone. */
    public static Phone recover(DemoTown town, PrintedCode recoveryCode) {
        Phone next = new Phone(town, PrintedCode.random(BeneficiaryOperations.RECOVERY_KIND));
        PrivateKey key = recoveryCode.key("");
        town.client(key).call(new RecoverPhone(next.describe(key)));
        next.link();
        return next;
    }

    /** Signs a deed with the key of a right. */
    public Signed<Instruction> instruct(AccountId right, Deed deed) {
        return sign(keyOf(right), instruction(deed));
    }

    private Instruction instruction(Deed deed) {
        return new Instruction(deed, Secrets.random().word(0) & Long.MAX_VALUE, end());
    }

    /** Claims an expense dated today, with a unique photo of a bill. */
    public ClaimView claim(AccountId right, Expense expense, long cents) {
        return client.call(
                claimOf(right, new ClaimTerms(Secrets.random(), expense, town.today(), cents), Caseworker.newPhoto()));
    }

    /** Builds a signed claim that confirms the account on file, without sending it. */
    public ClaimCosts claimOf(AccountId right, ClaimTerms terms, Bytes photo) {
        Claim claim = new Claim(terms.request(right, photo), Trade.SCHOOL.product(), Quantity.cents(terms.cents()));
        return new ClaimCosts(
                terms,
                Blob.of(photo),
                instruct(right, claim),
                client.call(new MyFamily()).ibanEnd());
    }

    /** Asks an officer. */
    public void ask(String text) {
        client.call(new AskQuestion(text));
    }

    /** Reports a payment as unauthorised. */
    public void complain(PaymentId payment, String text) {
        client.call(new Complain(Topic.PAYMENT, Optional.of(payment.source()), Optional.of(payment.number()), text));
    }

    private Signed<Possession> possession(AccountId right) {
        return sign(keyOf(right), new Possession(right, Medium.PHONE, -1, end()));
    }

    private <S extends Statement> Signed<S> sign(PrivateKey key, S statement) {
        Ledger ledger = town.ledger();
        return ledger.state()
                .codec(Relay.class)
                .sign(ledger.chainId(), statement, AccountCodec.idOf(key.publicKey()), key);
    }

    private Instant end() {
        return town.now().plus(VALIDITY).truncatedTo(ChronoUnit.MILLIS);
    }
}
