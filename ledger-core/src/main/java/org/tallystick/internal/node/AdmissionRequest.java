package org.tallystick.internal.node;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.client.CallDeadline;
import org.tallystick.internal.node.GatekeeperAccounts.Gatekeeper;
import org.tallystick.model.AccountId;

/** An account whose first writes wait for its admission. Only the active round uses its plain fields. */
final class AdmissionRequest {
    private static final Duration CHOICE_VALIDITY = Duration.ofMinutes(10);

    final AccountId account;
    volatile CallDeadline deadline; // of the write that expires last
    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final List<Signer> signers;
    int failedAttempts;
    String lastFailure = "";

    AdmissionRequest(AccountId account, List<Signer> signers, CallDeadline deadline) {
        this.account = account;
        this.signers = signers;
        this.deadline = deadline;
    }

    /**
     * Returns the calls that admit the account, with its signed choice of the organisation. The admission comes first, so that it
     * reverts if another organisation was faster, instead of taking the account from it. Only an earlier choice of another
     * organisation must be replaced first.
     *
     * @param number of the signed choice
     */
    List<Call<?>> calls(Ledger ledger, Gatekeeper gatekeeper, Optional<String> earlierChoice, long number) {
        String organisation = gatekeeper.organisation();
        OrganisationChoice choice = new OrganisationChoice(
                organisation,
                number,
                ledger.now().plus(CHOICE_VALIDITY).truncatedTo(ChronoUnit.MILLIS),
                Optional.of(gatekeeper.account().id()));
        Call<?> choose = new MembersContract.ChooseOrganisation(ledger.state()
                .codec(MembersContract.ChooseOrganisation.class)
                .sign(ledger.chainId(), choice, account, signers.toArray(Signer[]::new)));
        Call<?> admit = new MembersContract.AdmitAccount(organisation, account);
        return earlierChoice.orElse(organisation).equals(organisation)
                ? List.of(admit, choose)
                : List.of(choose, admit);
    }

    /** Returns the rejection of the waiting writes, none of which was sent. */
    SubmitException rejection(Rejection.Reason reason, String why) {
        return new SubmitException(new SubmitResult.Rejected(
                new Rejection(reason, "account " + account + " is not admitted to this ledger, and " + why)));
    }
}
