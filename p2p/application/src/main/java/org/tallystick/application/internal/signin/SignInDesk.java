package org.tallystick.application.internal.signin;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.signin.IdentityProvider;
import org.tallystick.application.signin.IdentityProvider.Attempt;
import org.tallystick.application.signin.IdentityProvider.Authenticated;
import org.tallystick.application.signin.MadeUpProvider;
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

/** Carries out the operations of the sign-in. Thread-safe; blocks. */
public final class SignInDesk {
    private static final String RETURN_PAGE = "app/kit/sign-in.html";
    private static final int MAX_DAYS_SHUT_OUT = 366;

    /** So long after its end a sign-in is unlikely to be renewed while it is being removed. */
    private static final Duration REMOVAL_DELAY = Duration.ofDays(2);

    private static final int MAX_REMOVALS_AT_ONCE = 100;

    private final Kit kit;
    private final IdentityProvider provider;
    private final SignInKey signInKey;
    private final StaffRoles roles;
    private final Duration lifetime;
    private final StaffLists lists;
    private final SignInRate rate = new SignInRate();

    /** @param lifetime of the roles of one sign-in */
    public SignInDesk(Kit kit, IdentityProvider provider, Signer signer, StaffRoles roles, Duration lifetime) {
        this.kit = kit;
        this.provider = provider;
        this.signInKey = new SignInKey(kit, signer);
        this.roles = roles;
        this.lifetime = lifetime;
        this.lists = new StaffLists(kit);
    }

    private SignInAttempts attempts() {
        URI returnTo = URI.create(kit.address().toString().replaceFirst("/$", "") + "/" + RETURN_PAGE);
        return new SignInAttempts(signInKey.secrets(), returnTo);
    }

    public SignInStart begin(BeginSignIn begin, Request request) {
        Attempt attempt = attempts().begin(request.caller(), kit.now());
        return new SignInStart(provider.begin(attempt, begin.anew()).toString(), attempt.state());
    }

    public SignedIn finish(FinishSignIn finish, WriteRequest request) {
        AccountId key = request.caller();
        Authenticated authenticated =
                provider.finish(attempts().resume(key, finish.state(), kit.now()), finish.callback());
        Hash person = signInKey.pseudonymOf(authenticated.subject());
        if (!kit.personOf(key).orElse(person).equals(person)) {
            throw SignInRefusal.OTHER_PERSON.exception();
        }
        List<String> granted = roles.ofGroups(authenticated.groups());
        if (granted.isEmpty()) {
            signOutEverywhere(person);
            throw SignInRefusal.NO_ROLE.exception();
        } else if (isShutOut(person)) {
            throw SignInRefusal.SHUT_OUT.exception();
        }
        rate.count(person, kit.now());

        String name = StaffNames.cleaned(authenticated.name());
        StaffNames.keep(kit.dossiersOf(kit.organisation()), request, person, name);
        Instant until = kit.now().plus(lifetime);
        List<Call<?>> calls = new ArrayList<>(roles.signIn(key, person, granted, until));
        if (provider instanceof MadeUpProvider) {
            calls.add(MadeUpDevice.of(signInKey.id(), authenticated.name()).vouchFor(key, kit));
        }
        signInKey.send(List.of(calls));
        // This grants and then reads the mark; shutOut marks and then reads the grants. So one of them sees the other.
        if (isShutOut(person)) {
            signOut(key);
            throw SignInRefusal.SHUT_OUT.exception();
        }
        return new SignedIn(
                new Staff(person, name),
                granted,
                kit.now(),
                until,
                provider instanceof MadeUpProvider,
                authenticated.signOut().map(URI::toString));
    }

    private boolean isShutOut(Hash person) {
        return kit.hasRole(new AccountId(person), StaffRoles.SHUT_OUT) || hasLapsedMark(roles.mark(person));
    }

    /** A role lapses when the account that granted it is removed. A mark must not, or a new key of the service would end it. */
    private boolean hasLapsedMark(Holder mark) {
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

    public void signOut(AccountId key) {
        signInKey.send(List.of(roles.signOut(key)));
    }

    public synchronized void shutOut(ShutOut shutOut, WriteRequest request) {
        requireCallerNotShutOut(request);
        Operation.require(shutOut.days() >= 1 && shutOut.days() <= MAX_DAYS_SHUT_OUT, "OutOfRange");
        Operation.require(lists.isEnrolled(shutOut.person()), "NotFound");
        request.call(roles.shutOut(shutOut.person(), kit.now().plus(Duration.ofDays(shutOut.days()))));
        signOutEverywhere(shutOut.person());
    }

    /** Where all staff may shut out, nobody may lock out all who could undo it: each keeps one colleague out at a time. */
    public synchronized void shutOutColleague(ShutOut wish, WriteRequest request) {
        List<Hash> kept = lists.keptOutBy(request.staff().orElseThrow().person());
        Operation.require(kept.stream().allMatch(wish.person()::equals), "OneShutOutEach");
        shutOut(wish, request);
    }

    public synchronized void letBackIn(LetBackIn letBackIn, WriteRequest request) {
        requireCallerNotShutOut(request);
        Operation.require(!request.staff().orElseThrow().person().equals(letBackIn.person()), "NotAllowed");
        request.call(roles.letBackIn(letBackIn.person()));
    }

    /**
     * Between the mark and the revocations a person still has the roles, and could shorten the mark or shut its author out. Marks
     * change only under this object's lock, so none comes between this check and the call.
     */
    private void requireCallerNotShutOut(WriteRequest request) {
        Operation.require(!isShutOut(request.staff().orElseThrow().person()), "NotAllowed");
    }

    public void vouch(SubmitVouching write, WriteRequest request) {
        VouchFor statement = write.signed().statement();
        Operation.require(statement.scope().equals(kit.organisation()), "NotAllowed");
        Operation.require(statement.account().equals(request.caller()), "NotAllowed");
        sendOne(new Vouch(write.signed()));
    }

    public void confirm(SubmitConfirmation write, WriteRequest request) {
        Operation.require(write.signed().statement().scope().equals(kit.organisation()), "NotAllowed");
        Operation.require(write.signed().signer().equals(request.caller()), "NotAllowed");
        sendOne(new Confirm(write.signed()));
    }

    /** Only two persons bring a device back, so one alone must not take those of all colleagues: it takes a shut-out by another. */
    public void withdraw(RetireDevice write, WriteRequest request) {
        Hash holder = kit.personOf(write.device()).orElseThrow(() -> Operation.refusal("NotFound"));
        Hash caller = request.staff().orElseThrow().person();
        Operation.require(
                holder.equals(caller)
                        || (isShutOut(holder) && !lists.keptOutBy(caller).contains(holder)),
                "ShutOutFirst");
        sendOne(new WithdrawDevice(kit.organisation(), write.device()));
    }

    private void sendOne(Call<?> call) {
        signInKey.send(List.of(List.of(call)));
    }

    private void signOutEverywhere(Hash person) {
        signInKey.send(lists.keysWithRoles(person).stream().map(roles::signOut).toList());
    }

    /** Removes the roles of browsers that never signed out, which would otherwise stay in the state for good. */
    public void removeEndedRoles() {
        for (String role : roles.all()) {
            List<AccountId> ended = lists.keysEndedBefore(role, kit.now().minus(REMOVAL_DELAY), MAX_REMOVALS_AT_ONCE);
            signInKey.send(ended.stream().map(roles::signOut).toList());
        }
    }

    public List<StaffMember> staff(ListStaff list) {
        return lists.members(organisation(list.ofAudited()));
    }

    public List<PastSignIn> signIns(ListSignIns list) {
        return lists.signIns(organisation(list.ofAudited()), list.person());
    }

    private String organisation(boolean isAudited) {
        return isAudited ? kit.responsible() : kit.organisation();
    }
}
