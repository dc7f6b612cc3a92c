package org.tallystick.application.signin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.ResidentSessionTable;
import org.tallystick.application.signin.StaffSignIn.SignInStart;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/**
 * Sign-in for residents through an identity broker, such as one for DigiD. A browser generates a key, and the broker
 * authenticates its user. The node then binds the key to that resident for a short session, which {@link Access#resident} accepts.
 * Nothing is written to the ledger, and no staff key takes part. See {@code examples/municipality/docs/integrations.md}.
 */
public final class ResidentSignIn {
    private static final String PREFIX = "resident-sign-in.";
    private static final ProviderOptions BROKER = ProviderOptions.withPrefix(PREFIX, "", "2");
    private static final Option BSN_CLAIM =
            new Option(PREFIX + "bsn-claim", "sub", "the claim with the citizen service number");
    private static final Option MAX_IDLE =
            new Option(PREFIX + "idle-minutes", "15", "the time without use after which a session ends, from 1 to 480");
    private static final Option LIFETIME =
            new Option(PREFIX + "minutes", "120", "the maximum length of a session, from 1 to 480");
    private static final Option PERSONS =
            new Option(PREFIX + "demo-persons", "", "the demo residents, as NAME=BSN; NAME=BSN");

    /** The settings that {@link #install} reads. The application also needs {@link StaffSignIn#OPTIONS}. */
    public static final List<Option> OPTIONS = Stream.concat(
                    BROKER.all().stream(), Stream.of(BSN_CLAIM, MAX_IDLE, LIFETIME, PERSONS))
            .toList();

    private static final Duration MAX_LIFETIME = Duration.ofHours(8);
    private static final Duration REMOVAL_INTERVAL = Duration.ofMinutes(1);

    /** A forged code occupies a slot until the broker rejects it, so no single address may take all slots. */
    private static final int MAX_CONCURRENT_SIGN_INS = 16;

    /** Requests the URL to which the browser is redirected for sign-in. Stores nothing. */
    public record BeginResidentSignIn() implements Operation.Read<SignInStart> {}

    /** Completes the sign-in that the key started with this state. */
    public record FinishResidentSignIn(@MaxBytes(200) String state, IdentityProvider.ProviderAnswer callback)
            implements Operation.Write<Void> {}

    /** Returns the state of the caller's session, and restarts its idle time. */
    public record ShowResidentSession() implements Operation.Read<ResidentSessionState> {}

    /**
     * Whether residents can sign in at this node, and whether the caller has.
     *
     * @param demo whether the broker is a {@link DemoResidentBroker}
     * @param endsAt the latest end of the caller's session, by the node's clock; empty without a session
     * @param maxIdleSeconds a session also ends after this time without a request
     * @param subject the same in all sessions of one resident, and used nowhere else; a page marks what it stores for her with it
     */
    public record ResidentSessionState(
            boolean isOffered,
            boolean demo,
            Instant now,
            Optional<Instant> endsAt,
            long maxIdleSeconds,
            Optional<Hash> subject) {}

    /** Ends the caller's session, if it has one. */
    public record ResidentSignOut() implements Operation.Write<Void> {}

    private ResidentSignIn() {}

    /**
     * Adds the operations to an application. Without the setting {@code resident-sign-in.provider}, nobody can sign in.
     *
     * @throws org.tallystick.node.SettingException for a value that is missing or cannot be used
     */
    public static void install(Definition application) {
        Values values = application.setup().values();
        ResidentSessionTable sessions = (ResidentSessionTable) application.kit().residents();
        ResidentSignInService service = new ResidentSignInService(
                application.kit(), brokerOf(values), sessions, duration(values, MAX_IDLE), duration(values, LIFETIME));

        // Access.ANYONE has a shared rate limit, which an attacker could exhaust to keep residents out.
        Access everyKey = Access.of(caller -> true);
        application.read(BeginResidentSignIn.class, everyKey, (begin, request) -> service.begin(request.caller()));
        application.voidWrite(
                FinishResidentSignIn.class,
                everyKey.maxConcurrent(MAX_CONCURRENT_SIGN_INS),
                (finish, request) -> service.finish(request.caller(), finish, request));
        application.read(ShowResidentSession.class, everyKey, (show, request) -> service.state(request.caller()));
        application.voidWrite(ResidentSignOut.class, everyKey, (signOut, request) -> sessions.end(request.caller()));
        application.reserveCapacityFor(Access.resident());
        application.every(REMOVAL_INTERVAL, clerk -> sessions.removeEnded());
    }

    static Optional<IdentityProvider> brokerOf(Values values) {
        String key = BROKER.provider().key();
        if (!ProviderOptions.isSet(values, BROKER.provider())) {
            return Optional.empty();
        } else if (BROKER.isDemo(values)) {
            if (!SignInOptions.PROVIDER.isDemo(values)) {
                throw values.wrong(key, "demo lets anyone act as any resident, so it needs demo staff too");
            }
            return Optional.of(values.read(PERSONS.key(), DemoResidentBroker::new));
        } else if (issuerOf(values, BROKER).equalsIgnoreCase(issuerOf(values, SignInOptions.PROVIDER))) {
            throw values.wrong(
                    key, "the administrators of the staff's provider could act as residents; use an identity broker");
        }
        ProviderOptions.required(values, BROKER.levels());
        return Optional.of(BROKER.builder(values)
                .subjectOnly(ProviderOptions.required(values, BSN_CLAIM))
                .build());
    }

    private static String issuerOf(Values values, ProviderOptions options) {
        return values.text(options.provider().key()).replaceFirst("/$", "");
    }

    private static Duration duration(Values values, Option option) {
        Duration value = values.read(option.key(), ProviderOptions::minutes);
        if (value.isZero() || value.compareTo(MAX_LIFETIME) > 0) {
            throw values.wrong(option.key(), "expected 1 to " + MAX_LIFETIME.toMinutes() + " minutes");
        }
        return value;
    }

    /** Returns the JSON Web Key Set to register with the identity broker; empty if the settings name no key. */
    public static Optional<Map<String, Object>> keySet(Values values) {
        return BROKER.keySet(values);
    }
}
