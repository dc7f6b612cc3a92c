package org.tallystick.contract.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.contract.access.AccessContract.Halt;
import org.tallystick.contract.access.AccessContract.StopRequest;
import org.tallystick.contract.governance.GovernanceContract;

/**
 * What is stopped of a contract. Worked out when the requests change, so that each call reads one small value.
 *
 * @param halts the requests that are seconded, each until the earlier of the two ends
 * @param since when the requests last changed
 * @param millisBefore for how long something had been stopped by then
 */
record Stops(List<Halt> halts, Instant since, long millisBefore) {
    static final Stops NONE = new Stops(List.of(), Instant.EPOCH, 0);

    static boolean covers(Halt halt, String call) {
        return halt.call().isEmpty() || halt.call().equals(call);
    }

    long millisUntil(Instant now) {
        Instant end =
                halts.stream().map(Halt::until).max(Comparator.naturalOrder()).orElse(since);
        return millisBefore + Math.max(0, earlier(end, now).toEpochMilli() - since.toEpochMilli());
    }

    Stops after(List<StopRequest> requests, Instant now) {
        List<Halt> seconded = new ArrayList<>();
        for (StopRequest request : requests) {
            Halt halt = request.halt();
            requests.stream()
                    .filter(other -> seconds(other, request))
                    .map(other -> earlier(other.halt().until(), halt.until()))
                    .max(Comparator.naturalOrder())
                    .ifPresent(until -> seconded.add(new Halt(halt.call(), halt.reason(), until)));
        }
        return new Stops(seconded, now, millisUntil(now));
    }

    private static boolean seconds(StopRequest other, StopRequest request) {
        boolean independent = !other.organisation().equals(request.organisation())
                && !other.account().equals(request.account());
        return covers(other.halt(), request.halt().call())
                && (independent || other.account().equals(GovernanceContract.ACCOUNT));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
