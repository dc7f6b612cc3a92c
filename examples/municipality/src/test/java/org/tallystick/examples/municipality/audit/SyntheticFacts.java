package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.BankAccount;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.examples.municipality.audit.AuditOperations.BankStep;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Facts for the tests of the rules. Times are days from the start, and ids follow from names. */
final class SyntheticFacts {
    static final Scheme SCHEME = new Scheme("town/kind/2027");
    static final long CENTS = 25_785;

    private SyntheticFacts() {}

    static Instant day(long number) {
        return Instant.parse("2027-01-01T10:00:00Z").plus(Duration.ofDays(number));
    }

    static Hash id(String name) {
        return Sha256.hash(Bytes.utf8(name));
    }

    static AccountId account(String name) {
        return new AccountId(id(name));
    }

    static BankAccount bank(String iban) {
        return new BankAccount("holder", iban, id("salt"));
    }

    static ShopState state(int since, String name, String chamberNumber, String iban) {
        Address address = new Address("Markt", "1", "9999 AA", "Kerfstede");
        return new ShopState(
                day(since),
                Optional.of(id("adopt " + since)),
                new Business(name, address, chamberNumber, bank(iban), Trade.TOYS));
    }

    static ShopState state(int since, String iban) {
        return state(since, "Shop", "1", iban);
    }

    static ShopTrail shop(String name, ShopState... states) {
        return new ShopTrail(account(name), List.of(states));
    }

    /** The payee "family" is a right. The period has the number of the day. */
    static PayoutTrail payout(String payee, int day, String iban, BankStep... steps) {
        return new PayoutTrail(
                day,
                SCHEME,
                account(payee),
                payee.equals("family"),
                CENTS,
                bank(iban).commitment(),
                id("pay " + day),
                day(day),
                List.of(steps));
    }

    static BankStep debit(int day) {
        return new BankStep(Settlement.DEBITED, day(day), id("transaction"), id("entry"), Optional.empty());
    }

    static BankStep byOrder(Settlement settlement, int day) {
        return new BankStep(settlement, day(day), id("transaction"), id("entry"), Optional.of(id("settle " + day)));
    }

    static List<FindingRule> rules(List<AuditFinding> findings) {
        return findings.stream().map(AuditFinding::rule).toList();
    }
}
