package org.tallystick.application.signin;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.ResidentSessionTable;
import org.tallystick.application.internal.ResidentSessionTable.ResidentSession;
import org.tallystick.application.internal.signin.BsnClaim;
import org.tallystick.application.internal.signin.SignInFailure;
import org.tallystick.application.internal.signin.SignInRateLimiter;
import org.tallystick.application.signin.IdentityProvider.Attempt;
import org.tallystick.application.signin.ResidentSignIn.FinishResidentSignIn;
import org.tallystick.application.signin.ResidentSignIn.ResidentSessionState;
import org.tallystick.application.signin.StaffSignIn.SignInStart;
import org.tallystick.model.AccountId;

/** Implements the operations of {@link ResidentSignIn}. Thread-safe; blocks. */
final class ResidentSignInService {
    /** Differs from the staff's page, so that a response from one provider never goes to the other. */
    private static final String REDIRECT_PAGE = "app/kit/resident-sign-in.html";

    private final Kit kit;
    private final Optional<IdentityProvider> broker;
    private final ResidentSessionTable sessions;
    private final Duration maxIdle;
    private final Duration lifetime;
    private final SignInRateLimiter rateLimiter = new SignInRateLimiter();

    ResidentSignInService(
            Kit kit,
            Optional<IdentityProvider> broker,
            ResidentSessionTable sessions,
            Duration maxIdle,
            Duration lifetime) {
        this.kit = kit;
        this.broker = broker;
        this.sessions = sessions;
        this.maxIdle = maxIdle;
        this.lifetime = lifetime;
    }

    private IdentityProvider broker() {
        return broker.orElseThrow(() -> Operation.rejection("NoResidentSignIn"));
    }

    private SignInAttempts attempts() {
        URI returnTo = URI.create(kit.address().toString().replaceFirst("/$", "") + "/" + REDIRECT_PAGE);
        return new SignInAttempts(use -> kit.secret("kit resident-sign-in " + use), returnTo);
    }

    /** Always asks for a new authentication, since residents share computers. */
    SignInStart begin(AccountId key) {
        Attempt attempt = attempts().start(key, kit.hostTime());
        return new SignInStart(broker().begin(attempt, /* forceLogin= */ true).toString(), attempt.state());
    }

    void finish(AccountId key, FinishResidentSignIn finish, Clerk clerk) {
        if (kit.personOf(key).isPresent()) { // the journal would link an employee to what she does as a resident
            throw SignInFailure.OTHER_PERSON.exception();
        }
        Attempt attempt = attempts().resume(key, finish.state(), kit.hostTime());
        String bsn = BsnClaim.parse(broker().finish(attempt, finish.callback()).subject())
                .orElseThrow(SignInFailure.NO_BSN::exception);
        rateLimiter.count(sessions.pseudonymOf(bsn), kit.hostTime());
        sessions.notifyListeners(bsn, clerk);
        sessions.start(key, bsn, maxIdle, lifetime);
    }

    ResidentSessionState state(AccountId key) {
        Optional<ResidentSession> session = sessions.use(key);
        return new ResidentSessionState(
                broker.isPresent(),
                broker.filter(DemoResidentBroker.class::isInstance).isPresent(),
                kit.hostTime(),
                session.map(ResidentSession::endsAt),
                maxIdle.toSeconds(),
                session.map(found -> kit.secret(
                        "kit resident subject " + found.resident().pseudonym().toHex())));
    }
}
