package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.ApplicationRoute;
import org.tallystick.gateway.internal.routes.DepositRoute;
import org.tallystick.gateway.internal.routes.PackageRoute;
import org.tallystick.gateway.internal.routes.RouteGroup;

/** The maximum head and body sizes of a request. Thread-safe. */
final class SizeLimits {
    /** The size limit of the request line and, separately, of the headers. */
    static final int MAX_HEAD_BYTES = 8 << 10;

    /** The maximum number of header fields and, separately, of trailer fields. */
    static final int MAX_HEADER_FIELDS = 100;

    private static final int MAX_BODY_BYTES = 4 << 20;
    private static final int HEX_DIGITS_PER_BYTE = 2;
    /** The allowance for the signatures and the JSON around a transaction body. */
    private static final int ENVELOPE_BYTES = 32 << 10;

    /** The highest limits of any ledger, for requests whose ledger is unknown. */
    static final SizeLimits LARGEST = new SizeLimits(() -> MAX_BODY_BYTES, true, List.of());

    private final IntSupplier maxTransactionBytes;
    private final boolean hasApplication;
    private final List<RouteGroup> groups;

    /** @param maxTransactionBytes a parameter of the ledger, which the governors can change */
    SizeLimits(IntSupplier maxTransactionBytes, boolean hasApplication, List<RouteGroup> groups) {
        this.maxTransactionBytes = maxTransactionBytes;
        this.hasApplication = hasApplication;
        this.groups = List.copyOf(groups);
    }

    /**
     * Returns a limit that fits the largest transaction in hexadecimal; higher for deposits, jars and application calls. A
     * route provider sets its own.
     *
     * @param head empty until it has arrived
     */
    int maxBodyBytes(Optional<HttpRequest> head) {
        String path = pathOf(head);
        if (isDeposit(path)) {
            return DepositRoute.MAX_BODY_BYTES;
        } else if (isJar(path)) {
            return PackageRoute.MAX_BODY_BYTES;
        } else if (hasApplication && path.startsWith(ApplicationRoute.PREFIX)) {
            return MAX_BODY_BYTES;
        }
        for (RouteGroup group : groups) {
            if (group.covers(path)) {
                return group.maxBodyBytes();
            }
        }
        return Math.min(HEX_DIGITS_PER_BYTE * maxTransactionBytes.getAsInt() + ENVELOPE_BYTES, MAX_BODY_BYTES);
    }

    /** Whether a routed request uploads files, and so needs a longer timeout. */
    static boolean isUpload(Optional<HttpRequest> head) {
        String path = pathOf(head);
        return isDeposit(path) || isJar(path);
    }

    private static String pathOf(Optional<HttpRequest> head) {
        return head.map(GatewayAddresses::pathOf).orElse("");
    }

    private static boolean isJar(String path) {
        return RouteGroup.isAtOrBelow(path, PackageRoute.PATH);
    }

    private static boolean isDeposit(String path) {
        return path.startsWith(DepositRoute.PREFIX);
    }

    static HttpProblem tooLarge(int maxBodyBytes) {
        return new HttpProblem(ProblemType.TOO_LARGE, "a request must have at most " + maxBodyBytes + " bytes");
    }
}
