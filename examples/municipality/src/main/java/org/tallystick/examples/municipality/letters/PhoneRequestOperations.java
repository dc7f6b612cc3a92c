package org.tallystick.examples.municipality.letters;

import java.time.Instant;
import java.util.List;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.examples.municipality.PhoneRequest;
import org.tallystick.examples.municipality.PhoneRequest.PhoneRequestState;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ParentPhones;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Operations by which a signed-in resident gets her credit on her device without a letter; see {@link PhoneRequest}. */
public final class PhoneRequestOperations {
    /** Files the signed-in resident's request, in place of her earlier one. */
    public record RequestPhone(AccountId code) implements Operation.Write<Void> {}

    /** Returns the state of the signed-in resident's request with this code. */
    public record MyPhoneRequest(AccountId code) implements Operation.Read<PhoneRequestState> {}

    /** Lists the oldest requests that have no order yet. */
    public record ListPhoneRequests() implements Operation.Read<List<WaitingPhoneRequest>> {}

    /** A request, with the phones that it would replace. */
    public record WaitingPhoneRequest(Hash id, Instant at, String clientNumber, ParentPhones parent) {}

    /** Prepares the order that replaces the parent's letter with the request's code. */
    public record GrantPhoneRequest(Hash id) implements Operation.Write<Draft> {}

    /** Declines a request. The resident can ask again, or get a letter. */
    public record DeclinePhoneRequest(Hash id) implements Operation.Write<Void> {}

    private PhoneRequestOperations() {}
}
