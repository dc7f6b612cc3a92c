package org.tallystick.contract.access;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.internal.contract.Acts;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.internal.text.Names;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.MaxBytes;

/**
 * The built-in contract for roles, which other contracts ask with {@link CallContext#requireRole}. Every role has an admin
 * role, whose holders grant and revoke it, within their own scope, time and amount. That is {@link #ROOT} unless another is
 * named. The governors hold {@code ROOT} together, through the calls that they decide on, and cannot lose it. After
 * OpenZeppelin's AccessControl.
 */
public final class AccessContract extends RecordContract {
    /** The name under which a genesis lists it. */
    public static final ContractId ID = new ContractId("access");

    /** The version of this behaviour. */
    public static final int VERSION = 1;

    /** The admin role of all roles for which no other is named. Only the governors grant it. */
    public static final String ROOT = "root";

    /** The role that stops contracts. Only the governors grant it; its scope is its holder's organisation. */
    public static final String STOPPER = "stopper";

    /** For how long at most a contract is stopped by one request. */
    public static final Duration MAX_STOP = Duration.ofDays(30);

    /** The scope that covers all others. */
    public static final String EVERYWHERE = "";

    /** How many holders one answer lists. */
    public static final int MAX_HOLDERS = 100;

    private static final String ROLE_CHANGE = "role";

    /**
     * A role of an account.
     *
     * @param role a name that the contracts give it, such as {@code payer}
     * @param account who has it
     * @param scope where it holds: names with '/' between them, such as {@code delft/sport}. It covers all that begin with it:
     *     {@code delft} covers {@code delft/sport}, and {@link #EVERYWHERE} covers everything.
     */
    public record Holder(
            @MaxBytes(32) String role,
            AccountId account,
            @MaxBytes(64) String scope) {
        /** Rejects an empty role, and a scope with an empty name. */
        public Holder {
            RoleNames.requireRoleName(role);
            RoleNames.requireScope(scope);
        }
    }

    /**
     * How far a role goes.
     *
     * @param until when it ends, by the clock of blocks; empty for never
     * @param upTo the largest amount that it covers at once; {@link Amount#UNLIMITED} for any
     */
    public record Terms(Optional<Instant> until, Amount upTo) {
        /** Without an end, for any amount. */
        public static final Terms UNLIMITED = new Terms(Optional.empty(), Amount.UNLIMITED);

        boolean cover(Amount amount, Instant now) {
            boolean hasEnded = until.isPresent() && !now.isBefore(until.get());
            return amount.compareTo(upTo) <= 0 && !hasEnded;
        }
    }

    /** Gives a member a role or new terms, until its removal at most. The sender must have the admin role there. */
    @Label(
            in = "en",
            value =
                    "Grant {holder.account} the role {holder.role} in \"{holder.scope}\"; maximum: {terms.upTo}, end: {terms.until}.")
    @Label(
            in = "nl",
            value =
                    "Geef {holder.account} de rol {holder.role} in \"{holder.scope}\"; maximum: {terms.upTo}, einde: {terms.until}.")
    public record Grant(Holder holder, Terms terms) implements Call<Void> {
        /** Rejects a stopper that could stop nothing. */
        public Grant {
            if (holder.role().equals(STOPPER)) {
                Names.require(holder.scope(), "the scope of a stopper, which is an organisation's name,");
            }
        }
    }

    /** As {@link Grant}, to any account. The role ends with the sender's removal, and never with the holder's. */
    @Label(
            in = "en",
            value =
                    "Grant the guest {holder.account} the role {holder.role} in \"{holder.scope}\"; maximum: {terms.upTo}, end: {terms.until}.")
    @Label(
            in = "nl",
            value =
                    "Geef de gast {holder.account} de rol {holder.role} in \"{holder.scope}\"; maximum: {terms.upTo}, einde: {terms.until}.")
    public record GrantToGuest(Holder holder, Terms terms) implements Call<Void> {}

    /** Takes a role from an account. The sender must have the admin role there. */
    @Label(in = "en", value = "Revoke the role {holder.role} in \"{holder.scope}\" of {holder.account}.")
    @Label(in = "nl", value = "Trek de rol {holder.role} in \"{holder.scope}\" van {holder.account} in.")
    public record Revoke(Holder holder) implements Call<Void> {}

    /** The sender gives up a role. */
    public record Renounce(
            @MaxBytes(32) String role, @MaxBytes(64) String scope) implements Call<Void> {}

    /** Names the role whose holders grant and revoke another; only in a proposal. */
    @Label(in = "en", value = "Let holders of {admin} grant and revoke {role}.")
    @Label(in = "nl", value = "Laat houders van {admin} de rol {role} geven en intrekken.")
    public record SetAdminRole(
            @MaxBytes(32) String role, @MaxBytes(32) String admin) implements Call<Void> {
        /** Rejects empty names. */
        public SetAdminRole {
            RoleNames.requireRoleName(role);
            RoleNames.requireRoleName(admin);
        }
    }

    /**
     * Reverts with {@link MissingRole} unless an account has a role.
     *
     * @param amount what it is needed for, or zero
     * @param at the time for which it is asked
     */
    public record RequireRole(
            AccountId account,
            @MaxBytes(32) String role,
            @MaxBytes(64) String scope,
            Amount amount,
            Instant at) implements Query<Void> {
        /** As for {@link Holder}. */
        public RequireRole {
            RoleNames.requireRoleName(role);
            RoleNames.requireScope(scope);
        }
    }

    /** The account that granted a guest a role, in the widest scope that has it; empty unless it is held as a guest. */
    public record SponsorOf(RequireRole role) implements Query<Optional<AccountId>> {}

    /** The holders of a role, those included whose time is over; at most {@link #MAX_HOLDERS}, after one if it is given. */
    public record HoldersOf(@MaxBytes(32) String role, Optional<Holder> after) implements Query<List<Held>> {}

    /** An answer to {@link HoldersOf}; {@code lapsed} once its holder, or the sponsor of a guest, has been removed. */
    public record Held(Holder holder, Terms terms, boolean lapsed) {}

    /**
     * Speaks for an organisation that wants a contract to stop. It stops while two organisations want that, by two accounts.
     * Calls marked {@link org.tallystick.contract.AlwaysPossible}, queries and proofs go on. The sender must have the role
     * {@link #STOPPER} for just this organisation.
     * A stop on which the governors decide needs no second one.
     */
    @Label(in = "en", value = "Stop {veto.contract} until {halt.until}. Reason: {halt.reason}.")
    @Label(in = "nl", value = "Leg {veto.contract} stil tot {halt.until}. Reden: {halt.reason}.")
    public record Stop(Veto veto, Halt halt) implements Call<Void> {}

    /**
     * Takes back the requests of an organisation for a contract; from one of its stoppers, or the governors. In a proposal or order
     * it leaves those that a present stopper has made since that was prepared.
     */
    @Label(in = "en", value = "End the stop of {veto.contract} by \"{veto.organisation}\".")
    @Label(in = "nl", value = "Hef de stop van {veto.contract} door \"{veto.organisation}\" op.")
    public record Resume(Veto veto) implements Call<Void> {}

    /** A contract, and the organisation that wants it stopped; the empty name for the governors. */
    public record Veto(
            @MaxBytes(64) String contract, @MaxBytes(64) String organisation) {}

    /**
     * What is to stop.
     *
     * @param call the name of one call, or empty for all
     * @param reason a code that the organisations have agreed on, such as {@code leak}
     * @param until when it ends by itself, at most {@link #MAX_STOP} from now
     */
    public record Halt(
            @MaxBytes(64) String call, @MaxBytes(32) String reason, Instant until) {}

    /** What an organisation wants stopped, and the account that said so. */
    public record StopRequest(String organisation, AccountId account, Halt halt) {}

    /** The requests about one contract. */
    public record StopRequests(List<StopRequest> all) {}

    /** The requests about a contract, those included that are not seconded or have ended. */
    public record StopRequestsFor(@MaxBytes(64) String contract) implements Query<List<StopRequest>> {}

    /** Reverts with {@link Stopped} while a contract is stopped. */
    public record RequireRunning(
            @MaxBytes(64) String contract, @MaxBytes(64) String call, Instant at) implements Query<Void> {}

    /** An organisation wants a contract to stop. */
    public record StopWanted(Veto veto, Halt halt) implements Event {}

    /** An organisation has taken back its requests. */
    public record StopEnded(Veto veto) implements Event {}

    /** Two organisations have stopped the contract, or this call of it. */
    @Label(in = "en", value = "This has been stopped until {until}. Reason: {reason}.")
    @Label(in = "nl", value = "Dit is stilgelegd tot {until}. Reden: {reason}.")
    public record Stopped(@MaxBytes(32) String reason, Instant until) implements Reason {}

    /** The contract cannot be stopped, or the end is not within {@link #MAX_STOP} from now. */
    @Label(in = "en", value = "A stop ends within 30 days, and the contracts that govern the ledger cannot stop.")
    @Label(in = "nl", value = "Een stop eindigt binnen 30 dagen, en bestuurscontracten kunnen niet stoppen.")
    public record CannotStop() implements Reason {}

    /** An organisation has 8 requests for one contract, or all together have 128. */
    @Label(in = "en", value = "There are too many requests to stop this contract. Take some back first.")
    @Label(in = "nl", value = "Er zijn te veel stopverzoeken voor dit contract. Trek er eerst enkele in.")
    public record TooManyRequests() implements Reason {}

    /** Only a proposal grants {@link #ROOT} or {@link #STOPPER}, or names an admin role. */
    @Label(in = "en", value = "The governors must decide on this together.")
    @Label(in = "nl", value = "De bestuurders moeten hier samen over beslissen.")
    public record GovernorsOnly() implements Reason {}

    /** A stopper must be admitted for the organisation in whose name it speaks. */
    @Label(in = "en", value = "{account} is not an admitted account of {organisation}.")
    @Label(in = "nl", value = "{account} is geen toegelaten account van {organisation}.")
    public record NotOfOrganisation(
            AccountId account, @MaxBytes(64) String organisation) implements Reason {}

    /** In a closed or hybrid network {@link Grant} is for admitted accounts. */
    @Label(in = "en", value = "{account} is not admitted. Admit it first, or use GrantToGuest.")
    @Label(in = "nl", value = "{account} is niet toegelaten. Laat het eerst toe, of gebruik GrantToGuest.")
    public record HolderNotAdmitted(AccountId account) implements Reason {}

    /** What is to stop does not exist. */
    @Label(in = "en", value = "The ledger has no contract {contract} with a call \"{call}\".")
    @Label(in = "nl", value = "Het grootboek heeft geen contract {contract} met een aanroep \"{call}\".")
    public record UnknownCall(
            @MaxBytes(64) String contract, @MaxBytes(64) String call) implements Reason {}

    /** The governors are the last admin of {@link #ROOT}, and keep it. */
    @Label(in = "en", value = "The governors cannot lose the role root.")
    @Label(in = "nl", value = "De bestuurders kunnen de rol root niet verliezen.")
    public record LastAdmin() implements Reason {}

    /** An account has a role, on these terms. */
    @Label(in = "en", value = "{holder.account} got the role {holder.role}.")
    @Label(in = "nl", value = "{holder.account} kreeg de rol {holder.role}.")
    public record Granted(Holder holder, Terms terms) implements Event {}

    /** An account no longer has a role there. */
    @Label(in = "en", value = "{holder.account} lost the role {holder.role}.")
    @Label(in = "nl", value = "{holder.account} verloor de rol {holder.role}.")
    public record Revoked(Holder holder) implements Event {}

    /** Another role decides on a role. */
    public record AdminRoleSet(
            @MaxBytes(32) String role, @MaxBytes(32) String admin) implements Event {}

    /** The account lacks a role in this scope, or has it for lower amounts only, or its time is over. */
    @Label(in = "en", value = "This needs the role {role} in \"{scope}\" for an amount of {amount}.")
    @Label(in = "nl", value = "Hiervoor is de rol {role} nodig in \"{scope}\", voor een bedrag van {amount}.")
    public record MissingRole(
            AccountId account,
            @MaxBytes(32) String role,
            @MaxBytes(64) String scope,
            Amount amount) implements Reason {}

    /** The key of a role's admin role. */
    public record Role(@MaxBytes(32) String name) {}

    /** The key of the stops of a contract. */
    public record Target(@MaxBytes(64) String contract) {}

    private final StateMap<Holder, Terms> holders = table("holders", Holder.class, Terms.class);
    private final StateMap<Role, String> admins = lookup("admins", Role.class, String.class);
    private final StateMap<Target, StopRequests> requests = lookup("stopRequests", Target.class, StopRequests.class);
    private final StateMap<Target, Stops> stops = lookup("stops", Target.class, Stops.class);
    private final StateMap<Holder, RoleBasis> bases = lookup("bases", Holder.class, RoleBasis.class);

    /** Makes the contract. An instance keeps no state, and is safe for use by several threads. */
    public AccessContract() {
        super(ID.name(), VERSION);
        labels("en", AccessLabels.ENGLISH);
        labels("nl", AccessLabels.DUTCH);
        act(Grant.class, (grant, context) -> grant(context, grant.holder(), grant.terms(), false));
        act(GrantToGuest.class, (grant, context) -> grant(context, grant.holder(), grant.terms(), true));
        act(Revoke.class, (revoke, context) -> {
            requireAdmin(context, revoke.holder(), Amount.ZERO, context.timestamp());
            if (holders.get(context, revoke.holder()).isPresent()) {
                Acts.noteWithRank(context, ROLE_CHANGE, holders.stateKey(revoke.holder()));
            }
            remove(context, revoke.holder());
        });
        act(
                Renounce.class,
                (renounce, context) ->
                        remove(context, new Holder(renounce.role(), context.sender(), renounce.scope())));
        act(SetAdminRole.class, this::setAdminRole);
        query(RequireRole.class, (ask, state) -> {
            requireRole(state, ask.account(), ask.role(), ask.scope(), ask.amount(), ask.at());
            return null;
        });
        query(SponsorOf.class, (ask, state) -> sponsor(state, ask.role()));
        query(HoldersOf.class, this::holdersOf);

        StopRules stopRules = new StopRules(this, requests, stops);
        act(Stop.class, stopRules::stop);
        act(Resume.class, stopRules::resume);
        query(StopRequestsFor.class, (ask, state) -> stopRules.requestsFor(state, ask.contract()));
        query(RequireRunning.class, (ask, state) -> {
            stops(state, ask.contract()).requireRunning(ask.call(), ask.at());
            return null;
        });
    }

    /**
     * What {@link StateReader#stoppedFor} answers to a contract.
     *
     * @param state that of this contract
     */
    public Duration stoppedFor(StateReader state, ContractId contract, Instant now) {
        return Duration.ofMillis(stops(state, contract.name()).millisUntil(now));
    }

    private void grant(CallContext context, Holder holder, Terms terms, boolean asGuest) throws ContractRevert {
        boolean isGuestStopper = asGuest && holder.role().equals(STOPPER);
        require(!isGuestStopper, new NotOfOrganisation(holder.account(), holder.scope()));
        // The sender's own role must last as long, or it could outlive its end through the one that it grants.
        Instant end = terms.until().orElse(Instant.MAX);
        Instant lastMoment = end.isAfter(context.timestamp()) ? end.minusMillis(1) : context.timestamp();
        requireAdmin(context, holder, terms.upTo(), lastMoment);
        if (holder.role().equals(ROOT) || holder.role().equals(STOPPER)) {
            requireGovernors(context); // else one admin could outrun a revocation, or speak for two organisations
        }
        requireNoLaterChange(context, holder, terms);
        boolean ledgerHasMembers = ((SystemContext) context).hasCall(Genesis.MEMBERS_CONTRACT.name(), "");
        if (ledgerHasMembers) {
            RoleBasis basis =
                    asGuest ? RoleBasis.ofSponsor(context, context.sender()) : RoleBasis.ofMember(context, holder);
            bases.put(context, holder, basis);
        }
        holders.put(context, holder, terms);
        context.emit(new Granted(holder, terms));
    }

    /** An old order or proposal brings back neither a role that was revoked, nor terms that were replaced. */
    private void requireNoLaterChange(CallContext context, Holder holder, Terms terms) throws ContractRevert {
        Optional<Terms> old = holders.get(context, holder);
        if (!old.equals(Optional.of(terms))) {
            Acts.requireNotOverruled(context, ROLE_CHANGE, holders.stateKey(holder));
            old.ifPresent(replaced -> Acts.noteWithRank(context, ROLE_CHANGE, holders.stateKey(holder)));
        }
    }

    private void setAdminRole(SetAdminRole call, CallContext context) throws ContractRevert {
        requireGovernors(context);
        Role role = new Role(call.role());
        if (!admins.get(context, role).equals(Optional.of(call.admin()))) {
            context.requireNotOvertaken(ROLE_CHANGE, admins.stateKey(role));
            context.noteAct(ROLE_CHANGE, admins.stateKey(role));
        }
        admins.put(context, role, call.admin());
        context.emit(new AdminRoleSet(call.role(), call.admin()));
    }

    private List<Held> holdersOf(HoldersOf ask, StateReader state) {
        StateMap<Holder, Terms>.Slice ofRole = holders.entries(state).under(ask.role());
        StateMap<Holder, Terms>.Slice remaining = ask.after().map(ofRole::after).orElse(ofRole);
        return remaining.first(MAX_HOLDERS).stream()
                .map(entry -> new Held(entry.key(), entry.value(), hasLapsed(state, entry.key())))
                .toList();
    }

    /** Whether an account has a role in exactly this scope, for an amount and at a time. */
    boolean holds(StateReader state, Holder holder, Amount amount, Instant now) {
        Optional<Terms> terms = holders.get(state, holder);
        return terms.isPresent() && terms.get().cover(amount, now) && !hasLapsed(state, holder);
    }

    /** The widest scope decides, or the admin of a narrow one could make another's guest its own. */
    private Optional<AccountId> sponsor(StateReader state, RequireRole ask) {
        return RoleNames.scopesCovering(ask.scope()).stream()
                .map(scope -> new Holder(ask.role(), ask.account(), scope))
                .filter(holder -> holds(state, holder, ask.amount(), ask.at()))
                .reduce((narrower, wider) -> wider)
                .flatMap(holder -> bases.get(state, holder))
                .map(RoleBasis::account)
                .filter(account -> !account.equals(ask.account())); // a member's role has the holder as its basis
    }

    private boolean hasLapsed(StateReader state, Holder holder) {
        return bases.get(state, holder).filter(basis -> basis.hasLapsed(state)).isPresent();
    }

    private Stops stops(StateReader state, String contract) {
        return stops.get(state, new Target(contract)).orElse(Stops.NONE);
    }

    private static void requireGovernors(CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new GovernorsOnly());
    }

    /** The governors hold every admin role. */
    private void requireAdmin(CallContext context, Holder holder, Amount amount, Instant at) throws ContractRevert {
        if (!context.sender().equals(GovernanceContract.ACCOUNT)) {
            String admin = admins.get(context, new Role(holder.role())).orElse(ROOT);
            requireRole(context, context.sender(), admin, holder.scope(), amount, at);
        }
    }

    private void remove(CallContext context, Holder holder) throws ContractRevert {
        if (holder.role().equals(ROOT) && holder.account().equals(GovernanceContract.ACCOUNT)) {
            throw new ContractRevert(new LastAdmin());
        }
        if (holders.get(context, holder).isPresent()) {
            holders.remove(context, holder);
            bases.remove(context, holder);
            context.emit(new Revoked(holder));
        }
    }

    /** Reverts unless an account has a role in a scope, or in a wider one. */
    private void requireRole(
            StateReader state, AccountId account, String role, String scope, Amount amount, Instant now)
            throws ContractRevert {
        if (role.equals(ROOT) && account.equals(GovernanceContract.ACCOUNT)) {
            return;
        }
        for (String covering : RoleNames.scopesCovering(scope)) {
            if (holds(state, new Holder(role, account, covering), amount, now)) {
                return;
            }
        }
        throw new ContractRevert(new MissingRole(account, role, scope, amount));
    }
}
