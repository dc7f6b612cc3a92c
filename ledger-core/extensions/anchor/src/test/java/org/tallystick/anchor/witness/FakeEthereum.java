package org.tallystick.anchor.witness;

import static org.tallystick.anchor.witness.EthereumNode.hex;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** An Ethereum node with one account, whose pool, blocks, finality and faults a test controls. It checks no signature. */
final class FakeEthereum implements Endpoint {
    static final long CHAIN_ID = 31337;
    static final Instant GENESIS = Instant.parse("2030-01-01T00:00:00Z");
    static final long GWEI = 1_000_000_000;

    /** The transactions that wait, by nonce. */
    final Map<Long, Sent> pool = new TreeMap<>();
    /** Every transaction sent, including rejected ones. */
    final Set<Sent> received = new LinkedHashSet<>();
    /** Results that replace the true ones, by method. */
    final Map<String, Object> lies = new HashMap<>();

    long baseFee = GWEI;
    long balance = GWEI * GWEI;
    boolean dropsResponses;
    boolean keepsOldState = true;

    /** The one transaction of each block, if any. */
    private final List<Optional<Sent>> blocks = new ArrayList<>(List.of(Optional.empty()));

    private int finalized;

    record Sent(Hash hash, long nonce, long tip, long price, long gas, Bytes data) {
        static Sent of(Bytes raw) {
            ByteBuffer in = raw.toBuffer();
            in.position(in.position() + 3); // the type, and a list with one byte of length
            List<byte[]> fields = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                int first = Byte.toUnsignedInt(in.get());
                byte[] field = first < 0x80 ? new byte[] {(byte) first} : new byte[first - 0x80];
                in.get(field, 0, first < 0x80 ? 0 : field.length);
                fields.add(field);
            }
            List<Long> numbers = fields.stream()
                    .map(field -> new BigInteger(1, field).longValue())
                    .toList();
            Hash hash = EthereumKey.keccak(raw.toArray());
            return new Sent(
                    hash, numbers.get(1), numbers.get(2), numbers.get(3), numbers.get(4), Bytes.wrap(fields.get(7)));
        }
    }

    /** Makes a block, with the next transaction of the pool if that pays enough. */
    void mine() {
        Optional<Sent> next = Optional.ofNullable(pool.get(nonceAt(head()))).filter(sent -> sent.price >= baseFee);
        next.ifPresentOrElse(this::mine, () -> blocks.add(Optional.empty()));
    }

    void mine(Sent transaction) {
        pool.remove(transaction.nonce);
        blocks.add(Optional.of(transaction));
    }

    /** Makes a block with a transaction that another user of the account has signed. */
    void mineForeign() {
        mine(foreign(nonceAt(head())));
    }

    static Sent foreign(long nonce) {
        return new Sent(Sha256.hash(Bytes.utf8("foreign " + nonce)), nonce, GWEI, 9 * GWEI, 21_000, Bytes.EMPTY);
    }

    void finalizeAll() {
        finalized = head();
    }

    /** Replaces the blocks that are not final by empty ones, and forgets their transactions. */
    void reorganise() {
        for (int number = finalized + 1; number <= head(); number++) {
            blocks.set(number, Optional.empty());
        }
    }

    EthereumNode node() {
        return new EthereumNode(this);
    }

    @Override
    public byte[] post(byte[] request) throws IOException {
        Map<String, Object> response = new HashMap<>();
        try {
            Map<String, JsonNode> call = JsonText.parse(request).members();
            String method = call.get("method").text();
            List<String> parameters = call.get("params").list(2).stream()
                    .map(parameter -> parameter.value().toString())
                    .toList();
            response.put("result", lies.containsKey(method) ? lies.get(method) : result(method, parameters));
        } catch (MalformedException | IllegalStateException e) {
            response.put("error", JsonText.object("code", -32000L, "message", e.getMessage()));
        }
        return Bytes.utf8(JsonText.compact(response)).toArray();
    }

    @Override
    public String toString() {
        return "fake";
    }

    private Object result(String method, List<String> parameters) throws IOException {
        String first = parameters.isEmpty() ? "" : parameters.get(0);
        return switch (method) {
            case "eth_chainId" -> hex(CHAIN_ID);
            case "eth_estimateGas" -> hex(22_600);
            case "eth_maxPriorityFeePerGas" -> hex(GWEI);
            case "eth_getBalance" -> hex(balance);
            case "eth_getBlockByNumber" -> block(numberOf(first));
            case "eth_getTransactionCount" -> hex(nonceAt(parameters.get(1)));
            case "eth_getTransactionReceipt" -> blockOf(first) < 0 ? null : Map.of("blockNumber", hex(blockOf(first)));
            case "eth_getTransactionByHash" ->
                blockOf(first) >= 0 || pool.values().stream().anyMatch(sent -> is(sent, first)) ? Map.of() : null;
            case "eth_getTransactionByBlockNumberAndIndex" ->
                Map.of("input", hex(blocks.get(numberOf(first)).orElseThrow().data));
            case "eth_sendRawTransaction" -> accept(Sent.of(Bytes.fromHex(first.substring(2))));
            default -> throw new IllegalStateException("no method " + method);
        };
    }

    private String accept(Sent sent) throws IOException {
        received.add(sent);
        Sent rival = pool.get(sent.nonce);
        require(sent.nonce >= nonceAt(head()), "nonce too low");
        require(sent.gas * sent.price <= balance, "insufficient funds");
        require(!sent.equals(rival), "already known");
        require(
                rival == null || (sent.tip * 10 >= rival.tip * 11 && sent.price * 10 >= rival.price * 11),
                "replacement transaction underpriced");
        pool.put(sent.nonce, sent);
        if (dropsResponses) {
            throw new IOException("the answer was lost");
        }
        return hex(sent.hash.toBytes());
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new IllegalStateException(error);
        }
    }

    private Object block(int number) {
        if (number > head()) {
            return null;
        }
        List<String> transactions = blocks.get(number).stream()
                .map(sent -> hex(sent.hash.toBytes()))
                .toList();
        return Map.of(
                "number", hex(number),
                "hash", hex(Sha256.hash(Bytes.utf8(number + " " + transactions)).toBytes()),
                "timestamp", hex(GENESIS.getEpochSecond() + 12L * number),
                "baseFeePerGas", hex(baseFee),
                "transactions", transactions);
    }

    private int blockOf(String hash) {
        for (int number = 0; number <= head(); number++) {
            if (blocks.get(number).filter(sent -> is(sent, hash)).isPresent()) {
                return number;
            }
        }
        return -1;
    }

    private static boolean is(Sent sent, String hash) {
        return hex(sent.hash.toBytes()).equals(hash);
    }

    private int numberOf(String tag) {
        return switch (tag) {
            case "latest" -> head();
            case "finalized" -> finalized;
            default -> Integer.decode(tag);
        };
    }

    private long nonceAt(String tag) {
        require(keepsOldState || !tag.equals("finalized"), "missing trie node");
        return tag.equals("pending") ? pendingNonce() : nonceAt(numberOf(tag));
    }

    private long pendingNonce() {
        long nonce = nonceAt(head());
        while (pool.containsKey(nonce)) {
            nonce++;
        }
        return nonce;
    }

    private long nonceAt(int number) {
        return blocks.subList(0, number + 1).stream()
                .filter(Optional::isPresent)
                .count();
    }

    private int head() {
        return blocks.size() - 1;
    }
}
