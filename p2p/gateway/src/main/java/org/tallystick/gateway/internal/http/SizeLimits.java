package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.routes.ApplicationRoute;
import org.tallystick.gateway.internal.routes.DepositRoute;
import org.tallystick.gateway.internal.routes.PackageRoute;
import org.tallystick.gateway.internal.routes.RelayRoutes;

/** The largest head and body that a request may have. Thread-safe. */
final class SizeLimits {
    /** For the request line, and again for the headers. */
    static final int MAX_HEAD_BYTES = 8 << 10;

    private static final int MAX_BODY_BYTES = 4 << 20;
    private static final int HEX_DIGITS_PER_BYTE = 2;
    /** For the signatures and the JSON around the body of a transaction. */
    private static final int ENVELOPE_BYTES = 32 << 10;

    /** For a request whose ledger is not known: what the most generous ledger takes. */
    static final SizeLimits LARGEST = new SizeLimits(() -> MAX_BODY_BYTES, true);

    private final IntSupplier maxTransactionBytes;
    private final boolean hasApplication;

    /** @param maxTransactionBytes a parameter of the ledger, which the governors can change */
    SizeLimits(IntSupplier maxTransactionBytes, boolean hasApplication) {
        this.maxTransactionBytes = maxTransactionBytes;
        this.hasApplication = hasApplication;
    }

    /**
     * Room for the largest transaction in hexadecimal; more for a deposit, for a jar, and for a call of the application; less for a ballot.
     *
     * @param head empty until it has arrived
     */
    int maxBodyBytes(Optional<HttpRequest> head) {
        if (isDeposit(head)) {
            return DepositRoute.MAX_BODY_BYTES;
        } else if (isJar(head)) {
            return PackageRoute.MAX_BODY_BYTES;
        } else if (head.isPresent() && head.get().uri().startsWith(RelayRoutes.PREFIX + "/")) {
            return Poll.MAX_BALLOT;
        } else if (hasApplication && head.isPresent() && head.get().uri().startsWith(ApplicationRoute.PREFIX)) {
            return MAX_BODY_BYTES;
        }
        return Math.min(HEX_DIGITS_PER_BYTE * maxTransactionBytes.getAsInt() + ENVELOPE_BYTES, MAX_BODY_BYTES);
    }

    /** Whether a request that has been routed brings files, and so needs more time. */
    static boolean isUpload(Optional<HttpRequest> head) {
        return isDeposit(head) || isJar(head);
    }

    private static boolean isJar(Optional<HttpRequest> head) {
        return head.isPresent() && head.get().uri().startsWith(PackageRoute.PATH);
    }

    private static boolean isDeposit(Optional<HttpRequest> head) {
        return head.isPresent() && head.get().uri().startsWith(DepositRoute.PREFIX);
    }

    static HttpProblem tooLarge(int maxBodyBytes) {
        return new HttpProblem(
                HttpStatus.CONTENT_TOO_LARGE, "TOO_LARGE", "a request has at most " + maxBodyBytes + " bytes");
    }
}
