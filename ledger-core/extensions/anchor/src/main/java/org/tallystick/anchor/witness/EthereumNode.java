package org.tallystick.anchor.witness;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/** A JSON-RPC client for the Ethereum methods that anchoring needs. An error or a malformed response causes an IOException. */
final class EthereumNode {
    private static final Pattern QUANTITY = Pattern.compile("0x\\p{XDigit}{1,64}");
    private static final Pattern DATA = Pattern.compile("0x\\p{XDigit}*");
    private static final int MAX_TRANSACTIONS = 100_000;
    private static final int NUMBER_BITS = 62;
    private static final int TIME_BITS = 37; // until the year 6325

    private final Endpoint endpoint;

    /** JSON-RPC block tags. */
    enum Tag {
        FINALIZED("finalized"),
        LATEST("latest"),
        PENDING("pending");

        private final String text;

        Tag(String text) {
            this.text = text;
        }
    }

    /** A block on the node's canonical chain. */
    record ChainBlock(long number, Hash hash, Instant time, BigInteger baseFee, List<Hash> transactions) {}

    /** The node returned an error object. */
    static final class RpcError extends IOException {
        private static final long serialVersionUID = 1L;

        RpcError(String message) {
            super(message);
        }
    }

    private interface ResultReader<T> {
        T read(JsonNode result) throws MalformedException;
    }

    EthereumNode(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    long chainId() throws IOException {
        return required(EthereumNode::number, "eth_chainId");
    }

    ChainBlock block(Tag tag) throws IOException {
        return required(EthereumNode::blockOf, "eth_getBlockByNumber", tag.text, false);
    }

    Optional<ChainBlock> block(long number) throws IOException {
        return call(EthereumNode::blockOf, "eth_getBlockByNumber", hex(number), false);
    }

    /** Returns a transaction's calldata by position, which works even after the node has pruned its transaction index. */
    Optional<Bytes> input(long block, int index) throws IOException {
        return call(
                result -> data(member(result, "input")),
                "eth_getTransactionByBlockNumberAndIndex",
                hex(block),
                hex(index));
    }

    /** Returns the block number in a transaction's receipt, which may come from an abandoned fork. */
    Optional<Long> blockNumberOf(Hash transaction) throws IOException {
        return call(
                result -> member(result, "blockNumber").isNull() ? null : number(member(result, "blockNumber")),
                "eth_getTransactionReceipt",
                hex(transaction.toBytes()));
    }

    /** Whether a transaction is in the node's mempool or chain. */
    boolean knows(Hash transaction) throws IOException {
        return call(result -> result, "eth_getTransactionByHash", hex(transaction.toBytes()))
                .isPresent();
    }

    long nextNonce(Bytes address, Tag tag) throws IOException {
        return required(EthereumNode::number, "eth_getTransactionCount", hex(address), tag.text);
    }

    BigInteger balance(Bytes address) throws IOException {
        return required(EthereumNode::quantity, "eth_getBalance", hex(address), Tag.LATEST.text);
    }

    BigInteger suggestedTip() throws IOException {
        return required(EthereumNode::quantity, "eth_maxPriorityFeePerGas");
    }

    /** Estimates the gas for a transaction from an account to itself. */
    long estimateGas(Bytes address, Bytes data) throws IOException {
        Object transaction = JsonText.object("from", hex(address), "to", hex(address), "data", hex(data));
        return required(EthereumNode::number, "eth_estimateGas", transaction);
    }

    void send(Bytes transaction) throws IOException {
        required(result -> result, "eth_sendRawTransaction", hex(transaction));
    }

    static String hex(Bytes bytes) {
        return "0x" + bytes.toHex();
    }

    static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }

    @Override
    public String toString() {
        return "the Ethereum node " + endpoint;
    }

    private <T> T required(ResultReader<T> reader, String method, Object... parameters) throws IOException {
        return call(reader, method, parameters)
                .orElseThrow(() -> new IOException(this + " has no result for " + method));
    }

    private <T> Optional<T> call(ResultReader<T> reader, String method, Object... parameters) throws IOException {
        String request = JsonText.compact(
                JsonText.object("jsonrpc", "2.0", "id", 1L, "method", method, "params", List.of(parameters)));
        try {
            JsonNode response = JsonText.parse(endpoint.post(request.getBytes(StandardCharsets.UTF_8)));
            JsonNode error = response.members().get("error");
            if (error != null && !error.isNull()) {
                throw new RpcError(this + " rejected " + method + ": "
                        + SafeText.line(member(error, "message").text(), 200));
            }
            JsonNode result = member(response, "result");
            return result.isNull() ? Optional.empty() : Optional.ofNullable(reader.read(result));
        } catch (MalformedException e) {
            throw new IOException(this + " returned a malformed response to " + method + ": " + e.getMessage(), e);
        }
    }

    private static ChainBlock blockOf(JsonNode block) throws MalformedException {
        List<Hash> transactions = new ArrayList<>();
        for (JsonNode transaction : member(block, "transactions").list(MAX_TRANSACTIONS)) {
            transactions.add(hash(transaction));
        }
        return new ChainBlock(
                number(member(block, "number")),
                hash(member(block, "hash")),
                Instant.ofEpochSecond(bounded(member(block, "timestamp"), TIME_BITS)),
                quantity(member(block, "baseFeePerGas")),
                transactions);
    }

    private static JsonNode member(JsonNode object, String name) throws MalformedException {
        Map<String, JsonNode> members = object.members();
        if (!members.containsKey(name)) {
            throw object.error("\"" + name + "\" is missing");
        }
        return members.get(name);
    }

    private static BigInteger quantity(JsonNode node) throws MalformedException {
        if (!QUANTITY.matcher(node.text()).matches()) {
            throw node.expected("a hexadecimal number");
        }
        return new BigInteger(node.text().substring(2), 16);
    }

    private static long number(JsonNode node) throws MalformedException {
        return bounded(node, NUMBER_BITS);
    }

    private static long bounded(JsonNode node, int bits) throws MalformedException {
        BigInteger number = quantity(node);
        if (number.bitLength() > bits) {
            throw node.expected("a number of at most " + bits + " bits");
        }
        return number.longValue();
    }

    private static Bytes data(JsonNode node) throws MalformedException {
        if (node.text().length() % 2 != 0 || !DATA.matcher(node.text()).matches()) {
            throw node.expected("hexadecimal bytes");
        }
        return node.create(() -> Bytes.fromHex(node.text().substring(2)));
    }

    private static Hash hash(JsonNode node) throws MalformedException {
        Bytes bytes = data(node);
        if (bytes.size() != Hash.SIZE) {
            throw node.expected("a hash of 32 bytes");
        }
        return Hash.of(bytes.toArray());
    }
}
