package org.tallystick.ballot;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Metrics;
import org.tallystick.api.RevertedException;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.AllPolls;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.contract.Reason;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.common.http.BoundedHttp;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Submits ballots on behalf of voters, who have no account. It validates each ballot first, so invalid ones cost the ledger
 * nothing. Register it on a node before the gateway, and give that gateway its {@code RelayRoutes}, which serve all polls
 * publicly under {@code /relay/}.
 *
 * <p>A relay can censor a ballot, but cannot read or modify it. It stores and logs nothing about voters. Proofs are verified on
 * one dedicated thread. Thread-safe.
 */
public final class Relay implements LedgerService {
    private static final int MAX_OTHER_RELAYS = 15;
    private static final int MAX_IN_FLIGHT = 256;
    private static final int MAX_IDS = 1_000;
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9]{1," + TrusteeRecords.MAX_ID + "}");
    private static final Pattern PATH = Pattern.compile("(/[\\w~-][\\w.~-]*)*/?");

    private final Function<Ledger, AccountClient> account;
    private final List<URI> others;
    private final String contract = new Poll().id().name();
    private final AtomicLongArray verdicts = new AtomicLongArray(Verdict.values().length);
    private volatile Optional<Started> started = Optional.empty();

    private record Started(Ledger ledger, NodeRuntime threads, BallotIntake intake) {}

    /** A relay's response to a ballot. It is untrusted: voters rely on the proof of the credential's row. */
    public enum Verdict {
        RECORDED("the ledger has this ballot"),
        UNKNOWN_POLL("the ledger has no such poll"),
        MALFORMED("this is no ballot of this poll"),
        NOT_OPEN_YET("the poll is not open yet"),
        CLOSED("the poll takes no more ballots"),
        NOT_LISTED("the code is not on the poll's list"),
        ALREADY_USED("the code has cast another ballot, and the first is final"),
        CANCELLED("the organiser has cancelled the code"),
        FALSE_SIGNATURE("the ballot is not signed with its code"),
        FALSE_PROOF("the ballot does not prove that it follows the rules"),
        TOO_MANY_TRIES("this relay has had too many false ballots of the code; try another relay"),
        STOPPED("polls are stopped for now; send the same ballot again later"),
        BUSY("the ballot is not known to be recorded; send the same one again, here or to another relay");

        private final String meaning;

        Verdict(String meaning) {
            this.meaning = meaning;
        }

        /** Returns an English description without a trailing full stop. */
        public String meaning() {
            return meaning;
        }
    }

    /**
     * Creates a relay without starting it.
     *
     * @param account submits the ballots; called once, at startup. It needs no role, and is charged to its organisation's
     *     quota; other organisations' polls are served until half of that is used
     * @param others the gateways of up to 15 other relays for failover, as {@code https://HOST[:PORT][/PREFIX]}
     * @throws IllegalArgumentException if a URL has another format, or there are too many
     */
    public Relay(Function<Ledger, AccountClient> account, List<URI> others) {
        this.account = Objects.requireNonNull(account, "account");
        this.others = List.copyOf(others);
        if (others.size() > MAX_OTHER_RELAYS || !others.stream().allMatch(Relay::isGateway)) {
            throw new IllegalArgumentException(
                    "expected at most " + MAX_OTHER_RELAYS + " addresses such as https://HOST[:PORT][/PREFIX]");
        }
    }

    static boolean isGateway(URI address) {
        return BoundedHttp.isSupported(address)
                && PATH.matcher(address.getRawPath()).matches()
                && Stream.of(address.getRawUserInfo(), address.getRawQuery(), address.getRawFragment())
                        .allMatch(Objects::isNull);
    }

    /** The gateways of the other relays. */
    public List<URI> others() {
        return others;
    }

    @Override
    public synchronized void start(Ledger ledger) {
        if (started.isPresent()) {
            throw new IllegalStateException("this relay has been started; create a new one");
        }
        AccountClient sender = account.apply(ledger);
        NodeRuntime threads =
                ledger.operations().newRuntime("tallystick-" + ledger.nodeId().shortHex() + "-relay");
        BallotIntake intake = new BallotIntake(
                ledger.state()::queryBlocking,
                ledger::now,
                ledger::hostTime,
                () -> quotasOf(sender.id(), ledger.state()),
                threads.serial("proofs"),
                MAX_IN_FLIGHT,
                cast -> sender.callForOutcome(cast).thenApply(Relay::revertIn));
        started = Optional.of(new Started(ledger, threads, intake));
    }

    private static List<QuotaUse> quotasOf(AccountId account, LedgerState state) {
        boolean hasMembers = state.schemas().containsKey(MembersContract.ID.name());
        return hasMembers ? state.queryBlocking(new QuotaOf(account)) : List.of();
    }

    private static Optional<Reason> revertIn(CallOutcome<?> result) {
        try {
            result.resultOrThrow();
            return Optional.empty();
        } catch (RevertedException reverted) {
            return Optional.of(reverted.reason().orElseThrow(() -> reverted));
        }
    }

    private Started running() {
        return started.orElseThrow(
                () -> new IllegalStateException("the relay has not been started; pass it to LedgerBuilder.service"));
    }

    /**
     * Validates and submits a binary ballot. Idempotent. Reads a few rows and verifies one signature on the calling thread, so
     * a public-facing caller must schedule that thread fairly, as the gateway does.
     *
     * @return completes when the ballot is final or refused; with {@link Verdict#BUSY} when that is not known
     * @throws org.tallystick.model.LedgerException when the node is closed or has failed
     */
    public CompletableFuture<Verdict> cast(String poll, Bytes ballot) {
        CompletableFuture<Verdict> verdict = hasPoll(poll)
                ? running().intake().cast(poll, ballot)
                : CompletableFuture.completedFuture(Verdict.UNKNOWN_POLL);
        return verdict.thenApply(reached -> {
            verdicts.incrementAndGet(reached.ordinal());
            return reached;
        });
    }

    /** Whether the ledger has a poll with this id. Reads the state on the caller's thread. */
    public boolean hasPoll(String poll) {
        return ID.matcher(poll).matches()
                && hasContract()
                && running().ledger().state().queryBlocking(new HeadOf(poll)).isPresent();
    }

    /**
     * The ids of up to 1,000 polls, in the ledger's order. Reads the state on the caller's thread.
     *
     * @param after the last id of the previous page; empty at first
     */
    public List<String> polls(String after) {
        List<String> ids = new ArrayList<>();
        boolean hasMore = hasContract();
        while (hasMore && ids.size() < MAX_IDS) {
            String last = ids.isEmpty() ? after : ids.get(ids.size() - 1);
            List<Head> page = running().ledger().state().queryBlocking(new AllPolls(last));
            page.forEach(head -> ids.add(head.poll()));
            hasMore = page.size() == PollRecords.MAX_PAGE;
        }
        return ids;
    }

    private boolean hasContract() {
        return running().ledger().state().schemas().containsKey(contract);
    }

    /** Reports why valid ballots have not reached the ledger in the last minute. */
    @Override
    public List<String> warnings() {
        return started.flatMap(parts -> parts.intake().warning()).stream().toList();
    }

    /** Reports ballot counts by verdict as {@code tallystick_relay_ballots_total}. */
    @Override
    public List<Metrics.Series> metrics() {
        return Stream.of(Verdict.values())
                .map(verdict -> Metrics.Series.of(
                        "tallystick_relay_ballots_total",
                        "Ballots that the relay has responded to",
                        verdicts.get(verdict.ordinal()),
                        "verdict",
                        verdict.name().toLowerCase(Locale.ROOT)))
                .toList();
    }

    /** Completes pending ballots with {@link Verdict#BUSY}; those already submitted may still become final. */
    @Override
    public synchronized void close() {
        started.ifPresent(parts -> {
            parts.intake().close();
            parts.threads().close();
        });
    }
}
