package org.tallystick.application.signin;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.Access;
import org.tallystick.application.Application;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Operation;
import org.tallystick.application.Staff;
import org.tallystick.application.internal.signin.SignInDesk;
import org.tallystick.application.internal.signin.SignInOptions;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.contract.approvals.DeviceRecords.DeviceState;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.node.NodeApplication;

/**
 * Signs in the staff of the organisation that runs a node. A browser makes a key, and a provider names its user. The sign-in key
 * then enrols that key under the person's pseudonym, and grants it roles with an end. It signs orders only if a confirmed device
 * vouches for it. {@code ledger-core/docs/run/sign-in.md} describes it all.
 * The governors give the key its rights by {@link org.tallystick.application.Mandate#signIn}.
 *
 * <p>Set it up on one thread, and then {@link #install} it. A value that is out of bounds throws {@link IllegalArgumentException}.
 */
public final class StaffSignIn {
    /** The name of the sign-in key among an application's {@link NodeApplication#signers()}. */
    public static final String SIGNER = "sign-in";

    /** The settings that {@link #fromSettings} reads; for an application's {@link NodeApplication#options()}. */
    public static final List<NodeApplication.Option> OPTIONS = SignInOptions.ALL;

    /** The most roles of an organisation's staff. */
    public static final int MAX_ROLES = 8;

    private static final int DEVICE_WRITES_A_MINUTE = 10;

    /** A made-up code holds a place until the provider has refused it, so no address may have them all. */
    private static final int SIGN_INS_AT_ONCE = 16;

    private static final Duration MIN_LIFETIME = Duration.ofMinutes(1);
    private static final Duration MAX_LIFETIME = Duration.ofHours(24);
    private static final Duration REMOVAL_INTERVAL = Duration.ofHours(1);
    private static final Set<String> NOT_FOR_STAFF = Set.of(
            AccessContract.ROOT,
            ApprovalsContract.REGISTRAR,
            HttpGateway.ROLE,
            DossierContract.CLERK,
            StaffRoles.SHUT_OUT);

    private final IdentityProvider provider;
    private final Signer key;
    private final Map<String, Set<String>> groupsByRole = new HashMap<>();
    private Duration lifetime = Duration.ofHours(9);
    private Optional<String> supervisor = Optional.empty();

    /**
     * Asks where the caller's browser must go to sign in. Stores nothing.
     *
     * @param anew whether the provider must ask the person again
     */
    public record BeginSignIn(boolean anew) implements Operation.Read<SignInStart> {}

    /** The provider's page, and the state with which the browser must come back within 15 minutes. */
    public record SignInStart(String address, String state) {}

    /** Signs in, or renews, the key that has begun with this state. */
    public record FinishSignIn(@MaxBytes(200) String state, IdentityProvider.ProviderAnswer callback)
            implements Operation.Write<SignedIn> {}

    /**
     * The caller's key has these roles from now until a time, both by the node's clock.
     *
     * @param signOut the address that ends the session at the provider; it can hold a token, so keep it out of logs
     */
    public record SignedIn(
            Staff staff, List<String> roles, Instant now, Instant until, boolean madeUp, Optional<String> signOut) {
        /** Without the name and the token. */
        @Override
        public String toString() {
            return staff + " as " + roles + " until " + until;
        }
    }

    /** Revokes the roles of the caller's key. */
    public record SignOut() implements Operation.Write<Void> {}

    /** Revokes the roles of all keys of a person, and refuses new sign-ins for 1 to 366 days. */
    public record ShutOut(Hash person, int days) implements Operation.Write<Void> {}

    /** Ends a {@link ShutOut} of another person early. */
    public record LetBackIn(Hash person) implements Operation.Write<Void> {}

    /** Relays that the browser's device vouches for the caller's key. */
    public record SubmitVouching(Signed<VouchFor> signed) implements Operation.Write<Void> {}

    /** Relays that the caller confirms a device. */
    public record SubmitConfirmation(Signed<ConfirmDevice> signed) implements Operation.Write<Void> {}

    /** Withdraws a device of the caller, or of a person whom another than the caller has shut out. */
    public record RetireDevice(AccountId device) implements Operation.Write<Void> {}

    /** A lasting key of a person, and since when it has its state. */
    public record StaffDevice(AccountId device, DeviceState state, Instant since) {}

    /**
     * Lists the 5,000 persons who have last enrolled a key.
     *
     * @param ofAudited whether an auditor's node lists the audited organisation's staff instead of its own
     */
    public record ListStaff(boolean ofAudited) implements Operation.Read<List<StaffMember>> {}

    /**
     * A person who has been enrolled.
     *
     * @param since the first sign-in
     * @param keys how many have been enrolled, devices included
     * @param roles those that a key of the person has now; empty while signed out
     */
    public record StaffMember(
            Staff staff,
            Instant since,
            int keys,
            List<String> roles,
            Optional<Instant> shutOutUntil,
            List<StaffDevice> devices) {}

    /** Lists the last 200 roles that the keys of a person have got, the newest first. */
    public record ListSignIns(boolean ofAudited, Hash person) implements Operation.Read<List<PastSignIn>> {}

    /**
     * A role that a key has got.
     *
     * @param until empty if it has no end, which no sign-in causes
     * @param revokedAt when it was revoked before its end, as by signing out
     */
    public record PastSignIn(
            AccountId key,
            String role,
            Instant at,
            Optional<Instant> until,
            Optional<Instant> revokedAt,
            Hash transaction) {}

    private StaffSignIn(IdentityProvider provider, Signer key) {
        this.provider = Objects.requireNonNull(provider, "provider");
        this.key = Objects.requireNonNull(key, "key");
    }

    /**
     * A sign-in that has no roles yet.
     *
     * @param key the sign-in key, which must be used for nothing else; all pseudonyms follow from it
     */
    public static StaffSignIn of(IdentityProvider provider, Signer key) {
        return new StaffSignIn(provider, key);
    }

    /**
     * The sign-in that the {@link #OPTIONS} and the key {@link #SIGNER} describe.
     *
     * @throws org.tallystick.node.SettingException for a value that is missing or cannot be used
     */
    public static StaffSignIn fromSettings(NodeApplication.Values values) {
        return new SignInOptions(values).signIn();
    }

    private static String requireStaffRole(String role) {
        if (role.isBlank() || role.endsWith("-admin") || NOT_FOR_STAFF.contains(role)) {
            throw new IllegalArgumentException("the role \"" + role + "\" is not one for staff");
        }
        return role;
    }

    /** Gives the members of one of the provider's groups a role, in the organisation's scope. */
    public StaffSignIn role(String group, String role) {
        if (!groupsByRole.containsKey(requireStaffRole(role)) && groupsByRole.size() == MAX_ROLES) {
            throw new IllegalArgumentException("staff have at most " + MAX_ROLES + " roles");
        }
        groupsByRole.computeIfAbsent(role, absent -> new HashSet<>()).add(Objects.requireNonNull(group, "group"));
        return this;
    }

    /** How long the roles of one sign-in last, from a minute to 24 hours; by default 9 hours. */
    public StaffSignIn lifetime(Duration value) {
        if (value.compareTo(MIN_LIFETIME) < 0 || value.compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException("a sign-in lasts from a minute to 24 hours, not " + value);
        }
        lifetime = value;
        return this;
    }

    /** The one of the roles given so far that may shut persons out and let them back in. By default all may. */
    public StaffSignIn supervisor(String role) {
        if (!groupsByRole.containsKey(role)) {
            throw new IllegalArgumentException("no group has the role " + role);
        }
        supervisor = Optional.of(role);
        return this;
    }

    /**
     * Adds the operations to an application, and lets the staff read at its gateway. Later changes of this object have no effect.
     *
     * @throws IllegalStateException without roles, with the service's own key, and for a {@link MadeUpProvider} in public
     */
    public void install(Application.Definition application) {
        requireFit(application);
        Map<String, Set<String>> groups = new HashMap<>();
        groupsByRole.forEach((role, names) -> groups.put(role, Set.copyOf(names)));
        StaffRoles roles = new StaffRoles(application.kit().organisation(), groups);
        SignInDesk desk = new SignInDesk(application.kit(), provider, key, roles, lifetime);

        // Access.ANYONE has one rate limit for all, with which strangers could keep the staff out.
        Access everyKey = Access.of(caller -> true);
        Access staff = Access.staff(roles.all().toArray(String[]::new));
        Access supervisors = supervisor.map(Access::staff).orElse(staff);
        application.read(BeginSignIn.class, everyKey, desk::begin);
        application.write(FinishSignIn.class, everyKey.atOnce(SIGN_INS_AT_ONCE), desk::finish);
        application.act(SignOut.class, staff, (signOut, request) -> desk.signOut(request.caller()));
        application.act(ShutOut.class, supervisors, supervisor.isPresent() ? desk::shutOut : desk::shutOutColleague);
        application.act(LetBackIn.class, supervisors, desk::letBackIn);
        application.act(SubmitVouching.class, staff.eachAtMost(DEVICE_WRITES_A_MINUTE), desk::vouch);
        application.act(SubmitConfirmation.class, staff.eachAtMost(DEVICE_WRITES_A_MINUTE), desk::confirm);
        application.act(RetireDevice.class, staff.eachAtMost(DEVICE_WRITES_A_MINUTE), desk::withdraw);
        application.read(ListStaff.class, staff, (list, request) -> desk.staff(list));
        application.read(ListSignIns.class, staff, (list, request) -> desk.signIns(list));
        application.every(REMOVAL_INTERVAL, clerk -> desk.removeEndedRoles());
        application
                .setup()
                .gateway()
                .ifPresent(gateway -> roles.all().forEach(role -> gateway.readerRole(role, roles.organisation())));
    }

    private void requireFit(Application.Definition application) {
        if (groupsByRole.isEmpty()) {
            throw new IllegalStateException("nobody could sign in: give a group a role");
        }
        if (AccountCodec.idOf(key.publicKey()).equals(application.kit().service())) {
            throw new IllegalStateException("the sign-in key must be another key than the service's");
        }
        boolean isLocal =
                application.setup().gateway().map(HttpGateway::isLocal).orElse(true);
        if (provider instanceof MadeUpProvider madeUp && !isLocal && !madeUp.isAllowedInPublic()) {
            throw new IllegalStateException(
                    "the made-up provider lets every visitor act as staff, and other machines can"
                            + " reach this gateway; use a real provider, or set application.sign-in.made-up-in-public=true");
        }
    }
}
