package org.tallystick.examples.municipality;

import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contracts.entitlement.EntitlementRecords.CardOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.PlanOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Right;
import org.tallystick.contracts.entitlement.EntitlementRecords.RightOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetCard;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.examples.municipality.Casework.Child;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** What all endpoints work with: the ledger as the organisation's own account, and the indexes. Thread-safe; methods block. */
final class TownService {
    static final ZoneId ZONE = ZoneId.of("Europe/Amsterdam");

    private static final int MAX_CALLS_IN_FLIGHT = 100;

    /** Where the key of a card is. The ledger tells them apart only by the limit: a phone has none. */
    enum Medium {
        PHONE,
        /** A printed card or coupon. */
        PAPER;

        static Medium of(Amount limit) {
            return limit.equals(Amount.UNLIMITED) ? PHONE : PAPER;
        }
    }

    final Ledger ledger;
    final PrivateKey key;
    final AccountClient office;
    final Books books;
    final Dossiers dossiers = new Dossiers(this);

    /** Only the operator reads dossiers. */
    TownService(Ledger ledger, PrivateKey key, boolean operator) {
        this.ledger = ledger;
        this.key = key;
        this.office = ledger.account(key);
        this.books = new Books(ledger, operator ? dossiers::note : event -> {});
    }

    /** Rejects the operation unless a condition holds. The pages need words for the reason, in {@code texts/reasons-*.js}. */
    static void require(boolean holds, String reason) {
        if (!holds) {
            throw new OperationRejectedException(reason);
        }
    }

    /** Typed text without control characters; refused when it is empty or too long. */
    static String text(String typed, int maxLength) {
        String text = clean(typed);
        require(!text.isEmpty() && text.length() <= maxLength, "BadText");
        return text;
    }

    /** Replaces each run of control characters and spaces by one space. */
    static String clean(String typed) {
        return typed.replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
    }

    <R> R ask(Query<R> query) {
        return ledger.query(query).join();
    }

    /** Makes a call, and returns once the indexes show it. */
    <R> R call(Call<R> call) {
        R result = office.call(call).join().resultOrThrow();
        catchUp();
        return result;
    }

    /** Makes calls in batches. A call that reverts with one of the {@code harmless} reasons counts as done. */
    void callAll(List<? extends Call<?>> calls, Class<?>... harmless) {
        for (int from = 0; from < calls.size(); from += MAX_CALLS_IN_FLIGHT) {
            int to = Math.min(from + MAX_CALLS_IN_FLIGHT, calls.size());
            List<CompletableFuture<? extends CallResult<?>>> results = new ArrayList<>();
            calls.subList(from, to).forEach(call -> results.add(office.call(call)));
            results.forEach(result -> requireDone(result.join(), harmless));
        }
        catchUp();
    }

    private static void requireDone(CallResult<?> result, Class<?>... harmless) {
        try {
            result.resultOrThrow();
        } catch (RevertedException e) {
            if (Stream.of(harmless).noneMatch(reason -> reason.getSimpleName().equals(e.code()))) {
                throw e;
            }
        }
    }

    /** Returns once the indexes show every block that the node has now. */
    void catchUp() {
        books.await(ledger.head().height());
        dossiers.catchUp();
    }

    Instant now() {
        return ledger.now().truncatedTo(ChronoUnit.MILLIS);
    }

    static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZONE);
    }

    Offer offer(Scheme scheme) {
        require(books.offers.containsKey(scheme), "NotFound");
        return books.offers.get(scheme);
    }

    Plan plan(Scheme scheme) {
        return ask(new PlanOf(scheme)).orElseThrow(() -> new OperationRejectedException("NotFound"));
    }

    Right right(Owner owner) {
        return ask(new RightOf(owner)).orElseThrow(() -> new OperationRejectedException("NoRight"));
    }

    boolean hasEnded(Plan plan) {
        return plan.state() == State.CLOSED || !now().isBefore(plan.terms().until());
    }

    Optional<Owner> ownerOf(Member card) {
        return ask(new CardOf(card)).map(found -> new Owner(card.scheme(), found.person()));
    }

    /** The rights that some children have been granted, in all schemes. */
    List<Owner> rightsOf(List<Child> children) {
        return children.stream()
                .flatMap(child -> books.offers.keySet().stream().map(child::in))
                .filter(books.grants::containsKey)
                .toList();
    }

    /** The cards of a right on one medium that are not blocked. */
    List<AccountId> cardsOf(Owner owner, Medium medium) {
        return books.cards.getOrDefault(owner, Map.of()).entrySet().stream()
                .filter(card -> !card.getValue().isZero() && Medium.of(card.getValue()) == medium)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The calls that block the cards of some rights on one medium. */
    List<SetCard> blocking(List<Owner> rights, Medium medium) {
        return rights.stream()
                .flatMap(owner -> cardsOf(owner, medium).stream().map(card -> new SetCard(owner, card, Amount.ZERO)))
                .toList();
    }

    /** HMAC-SHA256 under the organisation's key. Letters, PINs and co-signing keys follow from it, so none is stored. */
    Hash secret(String use) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.seed(SecretAccess.granted()), "HmacSHA256"));
            return Hash.of(mac.doFinal(Bytes.utf8(use).toArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
