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
import org.tallystick.application.Definition;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Operation;
import org.tallystick.application.Staff;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.contract.approvals.DeviceRecords.DeviceState;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.node.NodeApplication;

/**
 * Single sign-on for the staff of the organisation that runs a node. A browser generates a session key, and an identity
 * provider authenticates its user. The sign-in key then enrols the session key under the user's pseudonym and grants it
 * expiring roles. A session key can sign orders only if a confirmed device vouches for it. The governors authorise the sign-in
 * key with {@link org.tallystick.application.bootstrap.Mandate#signIn}. See {@code examples/municipality/docs/integrations.md}.
 *
 * <p>Not thread-safe: configure it, then {@link #install} it. Invalid values throw {@link IllegalArgumentException}.
 */
public final class StaffSignIn {
    /** The name of the sign-in key among an application's {@link NodeApplication#signers()}. */
    public static final String SIGNER = "sign-in";

    /** The settings that {@link #fromSettings} reads; for an application's {@link NodeApplication#options()}. */
    public static final List<NodeApplication.Option> OPTIONS = SignInOptions.ALL;

    /** The maximum number of staff roles per organisation. */
    public static final int MAX_ROLES = 16;

    private static final int DEVICE_WRITES_PER_MINUTE = 10;

    /** A forged code occupies a slot until the provider rejects it, so no single address may take all slots. */
    private static final int MAX_CONCURRENT_SIGN_INS = 16;

    private static final Duration MIN_LIFETIME = Duration.ofMinutes(1);
    private static final Duration MAX_LIFETIME = Duration.ofHours(24);
    private static final Duration REMOVAL_INTERVAL = Duration.ofHours(1);
    private static final Set<String> RESERVED_ROLES = Set.of(
            AccessContract.ROOT,
            ApprovalsContract.REGISTRAR,
            HttpGateway.ROLE,
            DossierContract.CLERK,
            StaffRoles.LOCKOUT_ROLE);

    private final IdentityProvider provider;
    private final Signer key;
    private final Map<String, Set<String>> groupsByRole = new HashMap<>();
    private Duration lifetime = Duration.ofHours(9);
    private Optional<String> supervisor = Optional.empty();

    /**
     * Requests the URL to which the browser is redirected for sign-in. Stores nothing.
     *
     * @param anew whether the provider must re-authenticate the user
     */
    public record BeginSignIn(boolean anew) implements Operation.Read<SignInStart> {}

    /** The provider's page, and the state with which the browser must come back within 15 minutes. */
    public record SignInStart(String address, String state) {}

    /** Completes or renews the sign-in that the key started with this state. */
    public record FinishSignIn(@MaxBytes(200) String state, IdentityProvider.ProviderAnswer callback)
            implements Operation.Write<SignedIn> {}

    /**
     * The caller's key has these roles from {@code now} to {@code until}, both by the node's clock.
     *
     * @param signOut the URL that ends the session at the provider; it may contain a token, so do not log it
     */
    public record SignedIn(
            Staff staff, List<String> roles, Instant now, Instant until, boolean demo, Optional<String> signOut) {
        /** Omits the name and the token. */
        @Override
        public String toString() {
            return staff + " as " + roles + " until " + until;
        }
    }

    /** Revokes the roles of the caller's key. */
    public record SignOut() implements Operation.Write<Void> {}

    /** Locks a user out: revokes the roles of all their keys, and denies new sign-ins for 1 to 366 days. */
    public record ShutOut(Hash person, int days) implements Operation.Write<Void> {}

    /** Lifts another user's lockout ({@link ShutOut}) early. */
    public record LetBackIn(Hash person) implements Operation.Write<Void> {}

    /** Relays the signed statement in which the browser's device vouches for the caller's key. */
    public record SubmitVouching(Signed<VouchFor> signed) implements Operation.Write<Void> {}

    /** Relays the caller's confirmation of a device whose owner is in one of the caller's departments. */
    public record SubmitConfirmation(Signed<ConfirmDevice> signed) implements Operation.Write<Void> {}

    /** Withdraws a device of the caller, or of a colleague in the same department who was locked out by a third user. */
    public record RetireDevice(AccountId device) implements Operation.Write<Void> {}

    /** A user's long-lived key, with its state and the time of the last state change. */
    public record StaffDevice(AccountId device, DeviceState state, Instant since) {}

    /**
     * Lists the 5,000 people who most recently enrolled a key.
     *
     * @param ofAudited whether an auditor's node lists the audited organisation's staff instead of its own
     */
    public record ListStaff(boolean ofAudited) implements Operation.Read<List<StaffMember>> {}

    /**
     * An enrolled person.
     *
     * @param since the time of the first sign-in
     * @param keys the number of enrolled keys, including devices
     * @param roles the roles currently held by any of the person's keys; empty while signed out
     */
    public record StaffMember(
            Staff staff,
            Instant since,
            int keys,
            List<String> roles,
            Optional<Instant> shutOutUntil,
            List<StaffDevice> devices) {}

    /** Lists the last 200 roles granted to a person's keys, newest first. */
    public record ListSignIns(boolean ofAudited, Hash person) implements Operation.Read<List<PastSignIn>> {}

    /**
     * A role granted to a key.
     *
     * @param until empty if it never expires, which a sign-in never causes
     * @param revokedAt when it was revoked before expiry, for example by signing out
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
     * @param key the sign-in key, which must be used for nothing else; all pseudonyms are derived from it
     */
    public static StaffSignIn of(IdentityProvider provider, Signer key) {
        return new StaffSignIn(provider, key);
    }

    /**
     * Configures sign-in from the {@link #OPTIONS} and the {@link #SIGNER} key.
     *
     * @throws org.tallystick.node.SettingException for a value that is missing or cannot be used
     */
    public static StaffSignIn fromSettings(NodeApplication.Values values) {
        return new SignInOptions(values).signIn();
    }

    /** Returns the names of the demo users in the {@link #OPTIONS}; empty if they configure a real provider. */
    public static List<String> demoUsers(NodeApplication.Values values) {
        return new SignInOptions(values).demoUserNames();
    }

    private static String requireStaffRole(String role) {
        if (role.isBlank() || role.endsWith("-admin") || RESERVED_ROLES.contains(role)) {
            throw new IllegalArgumentException("the role \"" + role + "\" is not a valid staff role");
        }
        return role;
    }

    /** Grants a role, in the organisation's scope, to the members of a provider group. */
    public StaffSignIn role(String group, String role) {
        if (!groupsByRole.containsKey(requireStaffRole(role)) && groupsByRole.size() == MAX_ROLES) {
            throw new IllegalArgumentException("staff may have at most " + MAX_ROLES + " roles");
        }
        groupsByRole.computeIfAbsent(role, absent -> new HashSet<>()).add(Objects.requireNonNull(group, "group"));
        return this;
    }

    /** Sets the session lifetime, from a minute to 24 hours; by default 9 hours. */
    public StaffSignIn lifetime(Duration value) {
        if (value.compareTo(MIN_LIFETIME) < 0 || value.compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException("the session lifetime must be 1 minute to 24 hours, not " + value);
        }
        lifetime = value;
        return this;
    }

    /** Sets which of the roles added so far may lock and unlock all users. By default all may, within their department. */
    public StaffSignIn supervisor(String role) {
        if (!groupsByRole.containsKey(role)) {
            throw new IllegalArgumentException("no group has the role " + role);
        }
        supervisor = Optional.of(role);
        return this;
    }

    /**
     * Adds the operations to an application, and lets the staff open its block explorer; see {@link Definition#readRights}.
     * Later changes of this object have no effect.
     *
     * @throws IllegalStateException without roles, with the service's own key, and for a {@link DemoIdentityProvider} in public
     */
    public void install(Definition application) {
        validate(application);
        Map<String, Set<String>> groups = new HashMap<>();
        groupsByRole.forEach((role, names) -> groups.put(role, Set.copyOf(names)));
        StaffRoles roles = new StaffRoles(application.kit().organisation(), groups);
        SignInService desk =
                new SignInService(application.kit(), provider, key, roles, lifetime, application::departmentRoles);

        // Access.ANYONE has a shared rate limit, which an attacker could exhaust to keep the staff out.
        Access everyKey = Access.of(caller -> true);
        Access staff = Access.staff(roles.all().toArray(String[]::new));
        Access supervisors = supervisor.map(Access::staff).orElse(staff);
        application.read(BeginSignIn.class, everyKey, desk::begin);
        application.write(FinishSignIn.class, everyKey.maxConcurrent(MAX_CONCURRENT_SIGN_INS), desk::finish);
        application.voidWrite(SignOut.class, staff, (signOut, request) -> desk.signOut(request.caller()));
        application.voidWrite(
                ShutOut.class, supervisors, supervisor.isPresent() ? desk::lockOut : desk::lockOutColleague);
        application.voidWrite(
                LetBackIn.class, supervisors, supervisor.isPresent() ? desk::unlock : desk::unlockColleague);
        application.voidWrite(SubmitVouching.class, staff.rateLimitPerKey(DEVICE_WRITES_PER_MINUTE), desk::vouch);
        application.voidWrite(SubmitConfirmation.class, staff.rateLimitPerKey(DEVICE_WRITES_PER_MINUTE), desk::confirm);
        application.voidWrite(RetireDevice.class, staff.rateLimitPerKey(DEVICE_WRITES_PER_MINUTE), desk::withdraw);
        application.read(ListStaff.class, staff, (list, request) -> desk.staff(list));
        application.read(ListSignIns.class, staff, (list, request) -> desk.signIns(list));
        application.every(REMOVAL_INTERVAL, clerk -> desk.removeExpiredRoles());
        roles.all().forEach(application::readRights);
    }

    private void validate(Definition application) {
        if (groupsByRole.isEmpty()) {
            throw new IllegalStateException("no user could sign in: map at least one group to a role");
        }
        if (AccountCodec.idOf(key.publicKey()).equals(application.kit().service())) {
            throw new IllegalStateException("the sign-in key must differ from the service key");
        }
        boolean isLocal =
                application.setup().gateway().map(HttpGateway::isLocal).orElse(true);
        if (provider instanceof DemoIdentityProvider demo && !isLocal && !demo.isAllowedInPublic()) {
            throw new IllegalStateException(
                    "the demo provider lets every visitor act as staff, and other machines can reach this"
                            + " gateway; use a real provider, or set application.sign-in.demo-in-public=true");
        }
    }

    /** Returns the JSON Web Key Set to register with the identity provider; empty if the settings name no key. */
    public static Optional<Map<String, Object>> keySet(NodeApplication.Values values) {
        return SignInOptions.PROVIDER.keySet(values);
    }
}
