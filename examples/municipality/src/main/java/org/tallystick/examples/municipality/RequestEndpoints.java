package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.EntitlementRecords.AlreadyBooked;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booking;
import org.tallystick.contracts.entitlement.EntitlementRecords.Cancel;
import org.tallystick.contracts.entitlement.EntitlementRecords.ClaimBack;
import org.tallystick.contracts.entitlement.EntitlementRecords.Confirm;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pass;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payment;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongBooking;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Casework.Advice;
import org.tallystick.examples.municipality.Casework.CostClaim;
import org.tallystick.examples.municipality.Casework.Expense;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.examples.municipality.Casework.Form;
import org.tallystick.examples.municipality.Casework.Matter;
import org.tallystick.examples.municipality.Casework.Question;
import org.tallystick.examples.municipality.Casework.Ruling;
import org.tallystick.examples.municipality.Dossiers.Sheet;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Requests for school costs, and questions to a person. The program may pay by itself, but only an officer declines. */
record RequestEndpoints(TownService town) {
    private static final int MAX_PHOTO = 2 << 20;
    private static final int MAX_OPEN = 10;
    private static final int MAX_CLAIMS_OF_A_RIGHT = 40;

    record ClaimView(Hash id, CostClaim claim, String child, Amount amount, Booking booking) {}

    record QuestionView(Hash id, Instant at, String name, boolean fromFamily, Question question) {}

    record Requests(List<ClaimView> claims, List<QuestionView> questions) {}

    /** Sets the amount aside. The same pass is the same request, however often it arrives. */
    @Endpoint(Caller.HOLDER)
    void claimCosts(AccountId caller, Signed<Pass> pass, Expense expense, LocalDate date, byte[] photo) {
        Sheet<Family> family =
                town.dossiers.byPhone(caller).orElseThrow(() -> new OperationRejectedException("NotSignedIn"));
        Scheme scheme = pass.statement().scheme();
        Owner owner = town.ownerOf(new Member(scheme, pass.signer()))
                .filter(town.rightsOf(family.matter().children())::contains)
                .orElseThrow(() -> new OperationRejectedException("NoRight"));
        Form form = town.offer(scheme).form();
        require(!form.atTill(), "NoRight");
        require(!family.matter().iban().isEmpty(), "NoIban");
        require(
                photo.length == 0
                        ? form == Form.ON_REQUEST
                        : photo.length > 2 && photo.length <= MAX_PHOTO && photo[0] == -1 && photo[1] == (byte) 0xd8,
                "BadPhoto");
        PaymentId payment = new PaymentId(pass.signer(), pass.statement().number());
        Hash id = town.secret("claim " + family.matter().salt() + " " + payment.card() + " " + payment.number());
        if (town.dossiers.history(id).isEmpty()) {
            require(
                    town.dossiers.claimsOf(family.id()).stream()
                                    .filter(earlier -> earlier.matter().owner().equals(owner))
                                    .count()
                            < MAX_CLAIMS_OF_A_RIGHT,
                    "TooMany");
            require(pass.statement().upTo().compareTo(town.right(owner).budget().left()) <= 0, "NotEnoughLeft");
            Optional<Hash> picture = Optional.of(Sha256.hash(photo)).filter(any -> photo.length > 0);
            town.dossiers.create(
                    id,
                    new CostClaim(
                            family.id(),
                            owner,
                            payment,
                            expense,
                            date.toString(),
                            picture,
                            advise(owner, expense, date, picture),
                            Optional.empty()),
                    Bytes.wrap(photo));
        }
        town.callAll(List.of(new ClaimBack(pass)), AlreadyBooked.class);
        if (town.dossiers.get(id, CostClaim.class).matter().advice() == Advice.PAID_AUTOMATICALLY) {
            town.callAll(List.of(new Confirm(payment)), WrongBooking.class);
        }
    }

    /** One right in ten is drawn for spot checks, so asking again does not escape one. */
    private Advice advise(Owner owner, Expense expense, LocalDate date, Optional<Hash> photo) {
        if (expense == Expense.OTHER) {
            return Advice.NOT_COVERED;
        } else if (date.isBefore(
                        TownService.day(town.plan(owner.scheme()).terms().from()))
                || date.isAfter(TownService.day(town.now()))) {
            return Advice.OUTSIDE_YEAR;
        } else if (photo.isPresent()
                && claims(earlier -> earlier.photo().equals(photo))
                        .anyMatch(earlier -> earlier.booking() != Booking.CANCELLED)) {
            return Advice.SAME_PHOTO;
        } else if (town.offer(owner.scheme()).form() == Form.BILLS) {
            return Advice.MEETS_RULES;
        }
        return town.secret("spot check " + owner.person()).word(0) % 10 == 0
                ? Advice.SPOT_CHECK
                : Advice.PAID_AUTOMATICALLY;
    }

    /** The ruling is filed first and stands, so two officers cannot leave words and money in disagreement. */
    @Endpoint(Caller.OFFICER)
    void decide(AccountId caller, Hash id, boolean approved, String reason) {
        Sheet<CostClaim> sheet = town.dossiers.get(id, CostClaim.class);
        CostClaim claim = sheet.matter();
        Ruling ruling = claim.ruling().orElse(new Ruling(caller, approved, TownService.text(reason, 500)));
        if (claim.ruling().isEmpty()) {
            require(claims(claim::equals).anyMatch(earlier -> earlier.booking() == Booking.CLAIMED), "Overtaken");
            town.dossiers.revise(
                    sheet,
                    new CostClaim(
                            claim.family(),
                            claim.owner(),
                            claim.payment(),
                            claim.expense(),
                            claim.date(),
                            claim.photo(),
                            claim.advice(),
                            Optional.of(ruling)));
        }
        town.callAll(
                List.<Call<?>>of(ruling.approved() ? new Confirm(claim.payment()) : new Cancel(claim.payment())),
                WrongBooking.class);
        require(ruling.approved() == approved, "Overtaken");
    }

    @Endpoint(Caller.OFFICER)
    byte[] photo(Hash id) throws IOException {
        List<Sheet<Matter>> versions = town.dossiers.history(id);
        require(!versions.isEmpty(), "NotFound");
        try (InputStream in = town.dossiers
                .read(versions.get(versions.size() - 1).commitment())
                .photo()
                .open()) {
            return in.readAllBytes();
        }
    }

    @Endpoint({Caller.HOLDER, Caller.SHOP})
    void askQuestion(AccountId caller, String text) {
        Question question = new Question(dossierOf(caller), TownService.text(text, 1_000), "");
        List<Question> open = questions(asked ->
                        asked.from().equals(question.from()) && asked.answer().isEmpty())
                .map(QuestionView::question)
                .toList();
        if (!open.contains(question)) {
            require(open.size() < MAX_OPEN, "TooMany");
            town.dossiers.create(PrintedCodes.random(), question, Bytes.EMPTY);
        }
    }

    @Endpoint(Caller.OFFICER)
    void answerQuestion(Hash id, String text) {
        Sheet<Question> sheet = town.dossiers.get(id, Question.class);
        town.dossiers.revise(
                sheet, new Question(sheet.matter().from(), sheet.matter().text(), TownService.text(text, 1_000)));
    }

    /** The 50 oldest of each kind that wait for a person. */
    @Endpoint(Caller.OFFICER)
    Requests inbox() {
        return new Requests(
                claims(any -> true)
                        .filter(claim -> claim.booking() == Booking.CLAIMED)
                        .limit(50)
                        .toList(),
                questions(question -> question.answer().isEmpty()).limit(50).toList());
    }

    @Endpoint({Caller.HOLDER, Caller.SHOP})
    Requests myRequests(AccountId caller) {
        return requestsOf(dossierOf(caller));
    }

    @Endpoint(Caller.OFFICER)
    Requests requestsOf(Hash id) {
        return new Requests(
                claims(claim -> claim.family().equals(id)).toList(),
                questions(question -> question.from().equals(id)).toList());
    }

    private Hash dossierOf(AccountId caller) {
        return town.books.phones.getOrDefault(caller, caller.hash());
    }

    private Stream<ClaimView> claims(Predicate<CostClaim> wanted) {
        return town.dossiers
                .all(CostClaim.class)
                .filter(sheet -> wanted.test(sheet.matter())
                        && town.books.sales.containsKey(sheet.matter().payment()))
                .map(sheet -> {
                    Payment payment =
                            town.books.sales.get(sheet.matter().payment()).payment();
                    String child = town.dossiers
                            .relative(sheet.matter().owner())
                            .map(found -> found.child().name())
                            .orElse("");
                    return new ClaimView(
                            sheet.id(),
                            sheet.matter(),
                            child,
                            payment.purchase().amount(),
                            payment.booking());
                });
    }

    private Stream<QuestionView> questions(Predicate<Question> wanted) {
        return town.dossiers
                .all(Question.class)
                .filter(sheet -> wanted.test(sheet.matter()))
                .map(sheet -> {
                    Optional<Casework.Payee> from = town.dossiers
                            .find(sheet.matter().from(), Casework.Payee.class)
                            .map(Sheet::matter);
                    return new QuestionView(
                            sheet.id(),
                            sheet.at(),
                            from.map(Casework.Payee::name).orElse(""),
                            from.orElse(null) instanceof Family,
                            sheet.matter());
                });
    }
}
