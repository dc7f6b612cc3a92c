package org.tallystick.contract.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract.Halt;
import org.tallystick.contract.access.AccessContract.StopRequest;
import org.tallystick.contract.governance.GovernanceContract;

/**
 * The active pauses of a contract. Recomputed when the requests change, so that each call reads only one small value.
 *
 * @param halts the seconded requests, each until the earlier of the two end times
 * @param since when the requests last changed
 * @param millisBefore the total paused time until then
 */
record Stops(List<Halt> halts, Instant since, long millisBefore) {
    static final Stops NONE = new Stops(List.of(), Instant.EPOCH, 0);

    private static final int MAX_REQUESTS = 128;
    private static final int MAX_REQUESTS_PER_ORGANISATION = 8;

    private static boolean covers(Halt halt, String call) {
        return halt.call().isEmpty() || halt.call().equals(call);
    }

    /**
     * Returns the requests that are still effective. If a sender has lost the stopper role, its request is narrowed to the
     * active pauses that it supports. It then cannot start, widen or extend a pause, and a third organisation's request cannot
     * end one.
     */
    static List<StopRequest> effectiveRequests(
            List<StopRequest> requests, Predicate<StopRequest> isOfStopper, Instant now) {
        List<StopRequest> open = requests.stream()
                .filter(request -> request.halt().until().isAfter(now))
                .toList();
        List<StopRequest> standing = new ArrayList<>();
        for (StopRequest request : open) {
            standing.addAll(isOfStopper.test(request) ? List.of(request) : activeParts(request, open));
        }
        return standing;
    }

    /** Narrows a request to one part per call that it pauses jointly with another request, lasting until that pause ends. */
    private static List<StopRequest> activeParts(StopRequest request, List<StopRequest> all) {
        Halt halt = request.halt();
        SortedMap<String, Instant> ends = new TreeMap<>();
        for (StopRequest other : all) {
            if (supports(other, request) || supports(request, other)) {
                String call = halt.call().isEmpty() ? other.halt().call() : halt.call();
                Instant end = earlier(halt.until(), other.halt().until());
                ends.merge(call, end, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }
        List<StopRequest> parts = new ArrayList<>();
        ends.forEach((call, end) -> parts.add(
                new StopRequest(request.organisation(), request.account(), new Halt(call, halt.reason(), end))));
        return parts;
    }

    /** Returns the list with a request added, replacing any from the same organisation for the same call. */
    static List<StopRequest> with(List<StopRequest> requests, StopRequest added) throws ContractRevert {
        Predicate<StopRequest> isOwn = request -> request.organisation().equals(added.organisation());
        List<StopRequest> all = new ArrayList<>(requests);
        all.removeIf(
                isOwn.and(request -> request.halt().call().equals(added.halt().call())));
        if (all.size() >= MAX_REQUESTS || all.stream().filter(isOwn).count() >= MAX_REQUESTS_PER_ORGANISATION) {
            throw new ContractRevert(new AccessContract.TooManyRequests());
        }
        all.add(added);
        return all;
    }

    void requireRunning(String call, Instant at) throws ContractRevert {
        for (Halt halt : halts) {
            if (at.isBefore(halt.until()) && covers(halt, call)) {
                throw new ContractRevert(new AccessContract.Stopped(halt.reason(), halt.until()));
            }
        }
    }

    /** Returns the total milliseconds for which the contract, or one of its calls, has been paused up to a time. */
    long millisUntil(Instant now) {
        Instant end =
                halts.stream().map(Halt::until).max(Comparator.naturalOrder()).orElse(since);
        return millisBefore + Math.max(0, earlier(end, now).toEpochMilli() - since.toEpochMilli());
    }

    /** Returns the active pauses for the updated requests. */
    Stops after(List<StopRequest> requests, Instant now) {
        List<Halt> seconded = new ArrayList<>();
        for (StopRequest request : requests) {
            Halt halt = request.halt();
            requests.stream()
                    .filter(other -> supports(other, request))
                    .map(other -> earlier(other.halt().until(), halt.until()))
                    .max(Comparator.naturalOrder())
                    .ifPresent(until -> seconded.add(new Halt(halt.call(), halt.reason(), until)));
        }
        return new Stops(seconded, now, millisUntil(now));
    }

    /** Whether another request seconds this one. Only a governance request can second itself. */
    private static boolean supports(StopRequest other, StopRequest request) {
        boolean independent = !other.organisation().equals(request.organisation())
                && !other.account().equals(request.account());
        return covers(other.halt(), request.halt().call())
                && (independent || other.account().equals(GovernanceContract.ACCOUNT));
    }

    private static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }
}
