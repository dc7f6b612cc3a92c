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
    private static final int MAX_PHOTO_BYTES = 2 * 1024 * 1024;
    private static final int MAX_OPEN_QUESTIONS = 10;
    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_MESSAGE_LENGTH = 1_000;
    private static final int MAX_IN_INBOX = 50;
    private static final int RIGHTS_PER_SPOT_CHECK = 10;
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
        boolean hasPhoto = photo.length > 0;
        require(hasPhoto ? isSmallJpeg(photo) : form == Form.ON_REQUEST, "BadPhoto");

        PaymentId payment = new PaymentId(pass.signer(), pass.statement().number());
        Hash id = town.secret("claim " + family.matter().salt() + " " + payment.card() + " " + payment.number());
        if (town.dossiers.history(id).isEmpty()) {
            requireRoom(family.id(), owner, pass.statement().upTo());
            Optional<Hash> photoHash = hasPhoto ? Optional.of(Sha256.hash(photo)) : Optional.empty();
            Advice advice = advise(owner, expense, date, photoHash);
            CostClaim claim = new CostClaim(
                    family.id(), owner, payment, expense, date.toString(), photoHash, advice, Optional.empty());
            town.dossiers.create(id, claim, Bytes.wrap(photo));
        }
        town.callAll(List.of(new ClaimBack(pass)), AlreadyBooked.class);
        if (town.dossiers.get(id, CostClaim.class).matter().advice() == Advice.PAID_AUTOMATICALLY) {
            town.callAll(List.of(new Confirm(payment)), WrongBooking.class);
        }
    }

    /** A JPEG file begins with the marker FF D8. */
    private static boolean isSmallJpeg(byte[] photo) {
        return photo.length > 2
                && photo.length <= MAX_PHOTO_BYTES
                && photo[0] == (byte) 0xff
                && photo[1] == (byte) 0xd8;
    }

    /** Checks that a right can take one more request of an amount. */
    private void requireRoom(Hash family, Owner owner, Amount amount) {
        long earlier = town.dossiers.claimsOf(family).stream()
                .filter(claim -> claim.matter().owner().equals(owner))
                .count();
        require(earlier < MAX_CLAIMS_OF_A_RIGHT, "TooMany");
        require(amount.compareTo(town.right(owner).budget().left()) <= 0, "NotEnoughLeft");
    }

    private Advice advise(Owner owner, Expense expense, LocalDate date, Optional<Hash> photo) {
        if (expense == Expense.OTHER) {
            return Advice.NOT_COVERED;
        }
        LocalDate firstDay = TownService.day(town.plan(owner.scheme()).terms().from());
        if (date.isBefore(firstDay) || date.isAfter(TownService.day(town.now()))) {
            return Advice.OUTSIDE_YEAR;
        }
        if (photo.isPresent() && isPhotoInUse(photo)) {
            return Advice.SAME_PHOTO;
        }
        if (town.offer(owner.scheme()).form() == Form.BILLS) {
            return Advice.MEETS_RULES;
        }
        return isDrawnForSpotChecks(owner) ? Advice.SPOT_CHECK : Advice.PAID_AUTOMATICALLY;
    }

    /** The photo of a declined request may be sent again. */
    private boolean isPhotoInUse(Optional<Hash> photo) {
        return claims(claim -> claim.photo().equals(photo)).anyMatch(view -> view.booking() != Booking.CANCELLED);
    }

    /** Rights are drawn instead of requests, so asking again does not escape a check. */
    private boolean isDrawnForSpotChecks(Owner owner) {
        return town.secret("spot check " + owner.person()).word(0) % RIGHTS_PER_SPOT_CHECK == 0;
    }

    /** The ruling is filed first and stands, so two officers cannot leave words and money in disagreement. */
    @Endpoint(Caller.OFFICER)
    void decide(AccountId caller, Hash id, boolean approved, String reason) {
        Sheet<CostClaim> sheet = town.dossiers.get(id, CostClaim.class);
        CostClaim claim = sheet.matter();
        Ruling ruling =
                claim.ruling().orElse(new Ruling(caller, approved, TownService.text(reason, MAX_REASON_LENGTH)));
        if (claim.ruling().isEmpty()) {
            require(claims(claim::equals).anyMatch(view -> view.booking() == Booking.CLAIMED), "Overtaken");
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

    /** The photo of a bill, which is in the first version of the request's dossier. */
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

    /** The same text is filed only once while it waits for an answer. */
    @Endpoint({Caller.HOLDER, Caller.SHOP})
    void askQuestion(AccountId caller, String text) {
        Question question = new Question(dossierOf(caller), TownService.text(text, MAX_MESSAGE_LENGTH), "");
        List<Question> open = questions(earlier -> earlier.from().equals(question.from())
                        && earlier.answer().isEmpty())
                .map(QuestionView::question)
                .toList();
        if (!open.contains(question)) {
            require(open.size() < MAX_OPEN_QUESTIONS, "TooMany");
            town.dossiers.create(PrintedCodes.random(), question, Bytes.EMPTY);
        }
    }

    @Endpoint(Caller.OFFICER)
    void answerQuestion(Hash id, String text) {
        Sheet<Question> sheet = town.dossiers.get(id, Question.class);
        town.dossiers.revise(
                sheet,
                new Question(sheet.matter().from(), sheet.matter().text(), TownService.text(text, MAX_MESSAGE_LENGTH)));
    }

    /** The 50 oldest of each kind that wait for a person. */
    @Endpoint(Caller.OFFICER)
    Requests inbox() {
        return new Requests(
                claims(claim -> true)
                        .filter(view -> view.booking() == Booking.CLAIMED)
                        .limit(MAX_IN_INBOX)
                        .toList(),
                questions(question -> question.answer().isEmpty())
                        .limit(MAX_IN_INBOX)
                        .toList());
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

    /** The family of a phone. The dossier of a shop is named after its account. */
    private Hash dossierOf(AccountId caller) {
        return town.books.phones.getOrDefault(caller, caller.hash());
    }

    /** Leaves out a request whose amount the ledger has not set aside. */
    private Stream<ClaimView> claims(Predicate<CostClaim> wanted) {
        return town.dossiers
                .all(CostClaim.class)
                .filter(sheet -> wanted.test(sheet.matter()))
                .filter(sheet -> town.books.sales.containsKey(sheet.matter().payment()))
                .map(this::claimView);
    }

    private ClaimView claimView(Sheet<CostClaim> sheet) {
        CostClaim claim = sheet.matter();
        Payment payment = town.books.sales.get(claim.payment()).payment();
        String child = town.dossiers
                .relative(claim.owner())
                .map(relative -> relative.child().name())
                .orElse("");
        return new ClaimView(sheet.id(), claim, child, payment.purchase().amount(), payment.booking());
    }

    private Stream<QuestionView> questions(Predicate<Question> wanted) {
        return town.dossiers
                .all(Question.class)
                .filter(sheet -> wanted.test(sheet.matter()))
                .map(this::questionView);
    }

    private QuestionView questionView(Sheet<Question> sheet) {
        Question question = sheet.matter();
        Optional<Casework.Payee> sender =
                town.dossiers.find(question.from(), Casework.Payee.class).map(Sheet::matter);
        String name = sender.map(Casework.Payee::name).orElse("");
        boolean fromFamily = sender.filter(Family.class::isInstance).isPresent();
        return new QuestionView(sheet.id(), sheet.at(), name, fromFamily, question);
    }
}
