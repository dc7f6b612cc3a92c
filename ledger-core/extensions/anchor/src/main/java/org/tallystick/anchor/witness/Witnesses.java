package org.tallystick.anchor.witness;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Factory methods for the built-in witnesses. They connect only during a step, time out requests after 30 seconds, and hold no
 * resources between requests. Credentials in a URL are sent by basic authentication; messages include only host and port.
 */
public final class Witnesses {
    /** The default cost limit per Ethereum transaction: 0.002 ether, enough at a gas price of 70 gwei. */
    public static final long DEFAULT_MAX_COST_GWEI = 2_000_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_STAMP_RESPONSE_BYTES = 32 * 1024;
    private static final int MAX_RPC_RESPONSE_BYTES = 4 << 20;
    private static final BigInteger WEI_PER_GWEI = BigInteger.TEN.pow(9);

    private Witnesses() {}

    /**
     * Creates a witness for an RFC 3161 time-stamp authority. A time stamp is accepted only if the trust store confirms it, it
     * has the request's nonce, and its time is within five minutes of the clock.
     *
     * @param name appears in receipts and health reports
     * @param trust has the authority's root certificate
     * @throws IllegalArgumentException when the trust has no certificate, or the address is not of the scheme https or http
     */
    public static Witness timeStampAuthority(String name, URI address, WitnessTrust trust, InstantSource clock) {
        if (trust.authorities().isEmpty()) {
            throw new IllegalArgumentException("the time-stamp authority " + name + " needs its root certificate");
        }
        HttpEndpoint endpoint =
                new HttpEndpoint(address, "application/timestamp-query", MAX_STAMP_RESPONSE_BYTES, TIMEOUT);
        return new StampWitness(name, endpoint, trust.authorities(), clock);
    }

    /**
     * An Ethereum chain with EIP-1559 fees and finalized blocks. A transaction that waits five minutes is replaced by one
     * with higher fees; only a finalized one counts.
     *
     * @param name appears in receipts and health reports
     * @param nodes JSON-RPC addresses: the first takes the transactions, and all must confirm a receipt
     * @param chainId such as 1 for the main network; nothing is signed for another chain
     * @param keyFile has the account's key as 64 hexadecimal digits; use the account for nothing else
     * @param maxCostGwei the maximum cost of one transaction, such as {@link #DEFAULT_MAX_COST_GWEI}
     * @throws IOException when the file cannot be read or holds no key
     * @throws IllegalArgumentException when there is no node, an address is unfit, or a number is not positive
     */
    public static Witness ethereum(
            String name, List<URI> nodes, long chainId, Path keyFile, long maxCostGwei, InstantSource clock)
            throws IOException {
        if (nodes.isEmpty() || chainId <= 0 || maxCostGwei <= 0) {
            throw new IllegalArgumentException(
                    "the Ethereum witness " + name + " needs a node's address, and a positive chain id and cost limit");
        }
        return new EthereumWitness(
                name,
                nodes.stream().map(Witnesses::ethereumNode).toList(),
                chainId,
                EthereumKey.read(keyFile),
                BigInteger.valueOf(maxCostGwei).multiply(WEI_PER_GWEI),
                clock);
    }

    static EthereumNode ethereumNode(URI address) {
        return new EthereumNode(new HttpEndpoint(address, "application/json", MAX_RPC_RESPONSE_BYTES, TIMEOUT));
    }
}
