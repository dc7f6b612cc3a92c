package org.tallystick.application.signin;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.internal.signin.DemoDevice;
import org.tallystick.application.internal.signin.SignInFailure;
import org.tallystick.application.internal.signin.SignInKey;
import org.tallystick.application.internal.signin.SignInRateLimiter;
import org.tallystick.application.internal.signin.StaffNames;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.application.signin.IdentityProvider.Attempt;
import org.tallystick.application.signin.IdentityProvider.Authenticated;
import org.tallystick.application.signin.StaffSignIn.BeginSignIn;
import org.tallystick.application.signin.StaffSignIn.FinishSignIn;
import org.tallystick.application.signin.StaffSignIn.LetBackIn;
import org.tallystick.application.signin.StaffSignIn.ListSignIns;
import org.tallystick.application.signin.StaffSignIn.ListStaff;
import org.tallystick.application.signin.StaffSignIn.PastSignIn;
import org.tallystick.application.signin.StaffSignIn.RetireDevice;
import org.tallystick.application.signin.StaffSignIn.ShutOut;
import org.tallystick.application.signin.StaffSignIn.SignInStart;
import org.tallystick.application.signin.StaffSignIn.SignedIn;
import org.tallystick.application.signin.StaffSignIn.StaffMember;
import org.tallystick.application.signin.StaffSignIn.SubmitConfirmation;
import org.tallystick.application.signin.StaffSignIn.SubmitVouching;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Held;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.approvals.DeviceRecords.Confirm;
import org.tallystick.contract.approvals.DeviceRecords.Vouch;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.contract.approvals.DeviceRecords.WithdrawDevice;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Implements the sign-in operations. Thread-safe; blocks. */
final class SignInService {
    private static final String REDIRECT_PAGE = "app/kit/sign-in.html";
    private static final int MAX_LOCKOUT_DAYS = 366;

    /** This long after expiry, a session is unlikely to be renewed while it is being removed. */
    private static final Duration REMOVAL_DELAY = Duration.ofDays(2);

    private static final int REMOVAL_BATCH_SIZE = 100;

    private final Kit kit;
    private final IdentityProvider provider;
    private final SignInKey signInKey;
    private final StaffRoles roles;
    private final Duration lifetime;
    private final Supplier<List<Set<String>>> departments;
    private final StaffQueries lists;
    private final SignInRateLimiter rateLimiter = new SignInRateLimiter();

    /**
     * @param lifetime how long the roles granted by a sign-in remain valid
     * @param departments the roles of each department
     */
    SignInService(
            Kit kit,
            IdentityProvider provider,
            Signer signer,
            StaffRoles roles,
            Duration lifetime,
            Supplier<List<Set<String>>> departments) {
        this.kit = kit;
        this.provider = provider;
        this.signInKey = new SignInKey(kit, signer);
        this.roles = roles;
        this.lifetime = lifetime;
        this.departments = departments;
        this.lists = new StaffQueries(kit);
    }

    private SignInAttempts attempts() {
        URI returnTo = URI.create(kit.address().toString().replaceFirst("/$", "") + "/" + REDIRECT_PAGE);
        return new SignInAttempts(signInKey.secrets()::derive, returnTo);
    }

    SignInStart begin(BeginSignIn begin, Request request) {
        Attempt attempt = attempts().start(request.caller(), kit.hostTime());
        return new SignInStart(provider.begin(attempt, begin.anew()).toString(), attempt.state());
    }

    SignedIn finish(FinishSignIn finish, WriteRequest request) {
        AccountId key = request.caller();
        Authenticated authenticated =
                provider.finish(attempts().resume(key, finish.state(), kit.hostTime()), finish.callback());
        Hash person = signInKey.pseudonymOf(authenticated.subject());
        if (!kit.personOf(key).orElse(person).equals(person)) {
            throw SignInFailure.OTHER_PERSON.exception();
        }
        List<String> granted = roles.ofGroups(authenticated.groups());
        if (granted.isEmpty()) {
            signOutEverywhere(person);
            throw SignInFailure.NO_ROLE.exception();
        } else if (isLockedOut(person)) {
            throw SignInFailure.SHUT_OUT.exception();
        }
        rateLimiter.count(person, kit.hostTime());

        String name = StaffNames.sanitise(authenticated.name());
        Optional<Hash> bsnHash = authenticated.bsn().map(bsn -> Staff.bsnHash(kit, bsn));
        StaffNames.store(kit.dossiersOf(kit.organisation()), request, person, new Staff.StaffName(name, bsnHash));
        Instant until = kit.now().plus(lifetime);
        List<Call<?>> calls = new ArrayList<>(roles.signIn(key, person, granted, until));
        if (provider instanceof DemoIdentityProvider) {
            calls.add(DemoDevice.of(signInKey.id(), authenticated.name()).vouchFor(key, kit));
        }
        signInKey.send(List.of(calls));
        // This grants and then checks the lockout; locking out does the reverse. One of the two therefore sees the
        // other.
        if (isLockedOut(person)) {
            signOut(key);
            throw SignInFailure.SHUT_OUT.exception();
        }
        return new SignedIn(
                new Staff(person, name),
                granted,
                kit.now(),
                until,
                provider instanceof DemoIdentityProvider,
                authenticated.signOut().map(URI::toString));
    }

    private boolean isLockedOut(Hash person) {
        return kit.hasRole(new AccountId(person), StaffRoles.LOCKOUT_ROLE)
                || hasOrphanedLockout(roles.lockoutOf(person));
    }

    /** A role becomes invalid when its grantor is removed. A lockout must not, or rotating the service key would lift it. */
    private boolean hasOrphanedLockout(Holder mark) {
        Holder after = new Holder(mark.role(), mark.account(), AccessContract.EVERYWHERE);
        List<Held> page;
        do {
            page = kit.query(new AccessContract.HoldersOf(mark.role(), Optional.of(after)));
            for (Held held : page) {
                after = held.holder();
                if (after.equals(mark)) {
                    return held.terms().until().filter(kit.now()::isBefore).isPresent();
                }
            }
        } while (page.size() == AccessContract.MAX_HOLDERS && after.account().equals(mark.account()));
        return false;
    }

    void signOut(AccountId key) {
        signInKey.send(List.of(roles.signOut(key)));
    }

    synchronized void lockOut(ShutOut shutOut, WriteRequest request) {
        requireCallerNotLockedOut(request);
        Operation.require(shutOut.days() >= 1 && shutOut.days() <= MAX_LOCKOUT_DAYS, "OutOfRange");
        Operation.require(lists.isEnrolled(shutOut.person()), "NotFound");
        request.call(roles.lockOut(shutOut.person(), kit.now().plus(Duration.ofDays(shutOut.days()))));
        signOutEverywhere(shutOut.person());
    }

    /**
     * If all staff may lock users out, each is limited to one colleague at a time, so that no user can lock out everyone who
     * could undo it.
     */
    synchronized void lockOutColleague(ShutOut lockout, WriteRequest request) {
        List<Hash> kept = lists.lockedOutBy(request.staff().orElseThrow().person());
        Operation.require(kept.stream().allMatch(lockout.person()::equals), "OneShutOutEach");
        requireSameDepartment(lockout.person(), request);
        lockOut(lockout, request);
    }

    void unlockColleague(LetBackIn letBackIn, WriteRequest request) {
        requireSameDepartment(letBackIn.person(), request);
        unlock(letBackIn, request);
    }

    /** A person's departments are those of the latest sign-in. All staff may manage a person who is in none. */
    private void requireSameDepartment(Hash person, WriteRequest request) {
        if (person.equals(request.staff().orElseThrow().person())) {
            return;
        }
        Set<String> held = lists.latestRoles(person);
        List<String> colleagueRoles = departments.get().stream()
                .filter(department -> !Collections.disjoint(department, held))
                .flatMap(Set::stream)
                .toList();
        Operation.require(
                colleagueRoles.isEmpty()
                        || colleagueRoles.stream().anyMatch(role -> kit.hasRole(request.caller(), role)),
                "OtherDepartment");
    }

    synchronized void unlock(LetBackIn letBackIn, WriteRequest request) {
        requireCallerNotLockedOut(request);
        Operation.require(!request.staff().orElseThrow().person().equals(letBackIn.person()), "NotAllowed");
        request.call(roles.unlock(letBackIn.person()));
    }

    /**
     * Between the lockout and the revocations, the user still has the roles and could shorten the lockout or lock out its
     * author. Lockouts change only under this object's lock, so none can intervene between this check and the call.
     */
    private void requireCallerNotLockedOut(WriteRequest request) {
        Operation.require(!isLockedOut(request.staff().orElseThrow().person()), "NotAllowed");
    }

    void vouch(SubmitVouching write, WriteRequest request) {
        VouchFor statement = write.signed().statement();
        Operation.require(statement.scope().equals(kit.organisation()), "NotAllowed");
        Operation.require(statement.account().equals(request.caller()), "NotAllowed");
        sendOne(new Vouch(write.signed()));
    }

    void confirm(SubmitConfirmation write, WriteRequest request) {
        Operation.require(write.signed().statement().scope().equals(kit.organisation()), "NotAllowed");
        Operation.require(write.signed().signer().equals(request.caller()), "NotAllowed");
        requireSameDepartment(ownerOf(write.signed().statement().device()), request);
        sendOne(new Confirm(write.signed()));
    }

    /**
     * Restoring a device takes two persons, so one must not be able to withdraw all colleagues' devices: a lockout by another
     * user is required.
     */
    void withdraw(RetireDevice write, WriteRequest request) {
        Hash holder = ownerOf(write.device());
        Hash caller = request.staff().orElseThrow().person();
        Operation.require(
                holder.equals(caller)
                        || (isLockedOut(holder) && !lists.lockedOutBy(caller).contains(holder)),
                "ShutOutFirst");
        requireSameDepartment(holder, request);
        sendOne(new WithdrawDevice(kit.organisation(), write.device()));
    }

    private Hash ownerOf(AccountId device) {
        return kit.personOf(device).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    private void sendOne(Call<?> call) {
        signInKey.send(List.of(List.of(call)));
    }

    private void signOutEverywhere(Hash person) {
        signInKey.send(lists.keysWithRoles(person).stream().map(roles::signOut).toList());
    }

    /** Removes the expired roles of browsers that never signed out, which would otherwise stay in the state permanently. */
    void removeExpiredRoles() {
        for (String role : roles.all()) {
            List<AccountId> ended = lists.keysExpiredBefore(role, kit.now().minus(REMOVAL_DELAY), REMOVAL_BATCH_SIZE);
            signInKey.send(ended.stream().map(roles::signOut).toList());
        }
    }

    List<StaffMember> staff(ListStaff list) {
        return lists.members(organisation(list.ofAudited()));
    }

    List<PastSignIn> signIns(ListSignIns list) {
        return lists.signIns(organisation(list.ofAudited()), list.person());
    }

    private String organisation(boolean isAudited) {
        return isAudited ? kit.responsible() : kit.organisation();
    }
}
