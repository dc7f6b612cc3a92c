package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Published;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Casework.Matter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** What the office keeps beside the money in {@link Entitlement}: the wording of schemes, dossiers, and the state of printed codes. */
public final class Casework extends RecordContract {
    /** The responsible organisation, and the scope of its roles and schemes. */
    public static final String TOWN = "municipality";

    /** How a right is used. */
    public enum Form {
        /** Cents, spent at a till. */
        BUDGET,
        /** Visits, written off at a till. */
        USES,
        /** Cents, paid back against a bill. */
        BILLS,
        /** Cents, paid back on request, with spot checks. */
        ON_REQUEST;

        /** Whether shops take part. */
        public boolean atTill() {
            return this == BUDGET || this == USES;
        }
    }

    /** What a shop sells. Its name is the product for which the shop is admitted. */
    public enum Trade {
        CLOTHES,
        TOYS,
        BICYCLES,
        SPORT,
        CULTURE,
        SCHOOL
    }

    /**
     * Who gets what for which purpose. It never changes, so each grant keeps its rules.
     *
     * @param amount units for a child under 12
     * @param olderAmount units from 12
     * @param fullIncome income in percent of the social assistance norm up to which the amount is whole
     * @param maxIncome income up to which it falls evenly to half; above it there is nothing
     */
    public record Offer(
            @Published @MaxBytes(60) String title,
            Form form,
            Amount amount,
            Amount olderAmount,
            int minAge,
            int maxAge,
            int fullIncome,
            int maxIncome,
            @MaxItems(16) List<Trade> trades) {}

    /** The content of a dossier. */
    public sealed interface Matter {}

    /** The owner of a bank account. */
    interface Payee {
        String name();

        String iban();
    }

    /** A household under the office's client number. The salt makes its letter codes. */
    public record Family(
            String number, String name, String address, String iban, int income, List<Child> children, Hash salt)
            implements Matter, Payee {}

    /** A child. Its random salt alone links its pseudonyms to it and to one another. */
    public record Child(String bsn, String name, String born, Hash salt) {
        Hash pseudonym(String use) {
            return Sha256.hash(Bytes.utf8(salt.toHex() + use));
        }

        Owner in(Scheme scheme) {
            return new Owner(scheme, pseudonym(scheme.name()));
        }
    }

    /** A shop, pool or school. The id of its dossier is its account. */
    public record Business(String name, String iban, Trade trade) implements Matter, Payee {}

    /** What a bill was for. */
    public enum Expense {
        SCHOOL_FUND,
        TRIP,
        PRESCRIBED_CLOTHES,
        OTHER
    }

    /** What the program makes of a request. */
    public enum Advice {
        MEETS_RULES,
        PAID_AUTOMATICALLY,
        SPOT_CHECK,
        NOT_COVERED,
        OUTSIDE_YEAR,
        SAME_PHOTO
    }

    /** An officer's decision, with the words that the family reads. */
    public record Ruling(AccountId officer, boolean approved, String reason) {}

    /** A request to pay back school costs. The first version of its dossier has the photo. */
    public record CostClaim(
            Hash family,
            Owner owner,
            PaymentId payment,
            Expense expense,
            String date,
            Optional<Hash> photo,
            Advice advice,
            Optional<Ruling> ruling)
            implements Matter {}

    /** A message from a family or shop to a person at the office; the answer is empty until there is one. */
    public record Question(Hash from, String text, String answer) implements Matter {}

    /** One record for all matters, so that the ledger does not show their kind. */
    @Personal("benefits")
    public record Dossier(Matter matter, Blob photo) {}

    /** Of a family: which letter counts, and which phone. Of a child: which card counts, and the wrong PINs in a row. */
    public record Credential(int edition, Optional<AccountId> phone, int wrongPins) {
        static final Credential FIRST = new Credential(0, Optional.empty(), 0);
    }

    /** Gives a scheme its offer, once. */
    public record Describe(Scheme scheme, Offer offer) implements Call<Void> {}

    /** Answers with a fencing token. What an earlier import still has under way reverts from now on. */
    public record BeginImport() implements Call<Long> {}

    /** Files the first or next version of the dossier that is the attachment's subject. */
    public record FileDossier(Attachment<Dossier> dossier, Optional<Long> importToken) implements Call<Void> {}

    /** Replaces a credential if it is still as expected. */
    public record SetCredential(Hash id, Credential expected, Credential next) implements Call<Void> {}

    /** A scheme has its offer. */
    public record Described(Scheme scheme, Offer offer) implements Event {}

    /** A dossier has a new version. */
    public record Filed(Hash id, Hash commitment, Instant at) implements Event {}

    /** A credential has changed. */
    public record CredentialSet(Hash id, Credential credential) implements Event {}

    /** Another call came first. */
    @Label(in = "en", value = "This has been changed in the meantime.")
    @Label(in = "nl", value = "Dit is intussen gewijzigd.")
    public record Overtaken() implements Reason {}

    private final StateMap<Scheme, Offer> offers = lookup("offers", Scheme.class, Offer.class);
    private final StateMap<Hash, Hash> dossiers = lookup("dossiers", Hash.class, Hash.class);
    private final StateMap<Hash, Credential> credentials = lookup("credentials", Hash.class, Credential.class);
    private final StateValue<Long> imports = value("imports", Long.class);

    /** Every call needs the town's issuer. */
    public Casework() {
        super("casework", 1);
        act(Describe.class, (call, context) -> {
            requireOffice(context, offers.get(context, call.scheme()).isEmpty());
            offers.put(context, call.scheme(), call.offer());
            context.emit(new Described(call.scheme(), call.offer()));
        });
        call(BeginImport.class, (call, context) -> {
            requireOffice(context, true);
            long token = imports.get(context).orElse(0L) + 1;
            imports.set(context, token);
            return token;
        });
        act(FileDossier.class, (call, context) -> {
            Deposit deposit = call.dossier().deposit();
            Hash id = deposit.terms().subject().hash();
            boolean fenced =
                    call.importToken().isPresent() && !call.importToken().equals(imports.get(context));
            requireOffice(
                    context,
                    !fenced && dossiers.get(context, id).equals(deposit.terms().replaces()));
            dossiers.put(context, id, deposit.commitment());
            context.emit(new Filed(id, deposit.commitment(), context.timestamp()));
        });
        act(SetCredential.class, (call, context) -> {
            Credential now = credentials.get(context, call.id()).orElse(Credential.FIRST);
            requireOffice(context, now.equals(call.expected()));
            credentials.put(context, call.id(), call.next());
            context.emit(new CredentialSet(call.id(), call.next()));
        });
    }

    private static void requireOffice(CallContext context, boolean current) throws ContractRevert {
        context.requireRole(Entitlement.ISSUER, TOWN, Amount.ZERO);
        require(current, new Overtaken());
    }
}
