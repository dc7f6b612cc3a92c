package org.tallystick.anchor.witness;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.witness.EthereumAttempts.Attempt;
import org.tallystick.anchor.witness.EthereumKey.Fees;
import org.tallystick.anchor.witness.EthereumNode.RpcError;
import org.tallystick.anchor.witness.EthereumNode.Tag;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A witness that anchors on an Ethereum chain: the digest is the calldata of a transaction from an account to itself.
 *
 * <p>A step that signs never sends: it returns the transaction as its state, and the next step sends it. Each step first looks
 * for all stored transactions on the chain, so a lost response, a restart and a reorganisation are handled alike. No decision
 * depends on error text, which differs between nodes; "nonce too low" can mean success.
 */
final class EthereumWitness implements Witness {
    /** How long a transaction may be pending before it is replaced. A node cannot shorten this by withholding receipts. */
    static final Duration REPLACEMENT_TIMEOUT = Duration.ofMinutes(5);

    private final String name;
    private final List<EthereumNode> nodes;
    private final EthereumNode node;
    private final long chainId;
    private final EthereumKey key;
    private final GasFeePolicy policy;
    private final InstantSource clock;

    /**
     * Creates the witness without connecting.
     *
     * @param nodes the first takes the transactions; all must confirm a receipt
     * @param maxCost of one transaction, in wei
     */
    EthereumWitness(
            String name,
            List<EthereumNode> nodes,
            long chainId,
            EthereumKey key,
            BigInteger maxCost,
            InstantSource clock) {
        this.name = name;
        this.nodes = List.copyOf(nodes);
        this.node = nodes.get(0);
        this.chainId = chainId;
        this.key = key;
        this.policy = new GasFeePolicy(maxCost);
        this.clock = clock;
    }

    @Override
    public String kind() {
        return WitnessTrust.ETHEREUM;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Progress advance(Hash digest, Bytes state) throws IOException {
        for (EthereumNode queried : nodes) {
            long served = queried.chainId();
            if (served != chainId) {
                return new Progress.Failed(queried + " serves chain " + served + ", not " + chainId);
            }
        }
        Optional<EthereumAttempts> stored = read(state);
        if (stored.isEmpty()) {
            return signWithNewNonce(digest, stored);
        }
        EthereumAttempts attempts = stored.get();
        Attempt newest = attempts.newest();
        Optional<EthereumReceipt> receipt = find(attempts);
        if (receipt.isPresent()) {
            return confirm(receipt.get(), digest, attempts);
        }
        boolean sameAccount = newest.chainId() == chainId && newest.sender().equals(key.address());
        if (sameAccount && !isSpent(newest, Tag.LATEST)) {
            return send(digest, attempts);
        }
        boolean startOver = isOverdue(newest) && (!sameAccount || isSuperseded(attempts));
        return startOver ? signWithNewNonce(digest, stored) : waitFor(attempts);
    }

    /** Whether another transaction has irreversibly used the nonce. Receipts are queried last, since ours may be mined meanwhile. */
    private boolean isSuperseded(EthereumAttempts attempts) throws IOException {
        return isSpent(attempts.newest(), Tag.FINALIZED) && find(attempts).isEmpty();
    }

    private boolean isSpent(Attempt attempt, Tag block) throws IOException {
        return node.nextNonce(attempt.sender(), block) > attempt.nonce();
    }

    /** Corrupt state is discarded: a second transaction costs less than a missing anchor. */
    private static Optional<EthereumAttempts> read(Bytes state) {
        try {
            return Optional.of(EthereumAttempts.read(state));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** Finds the attempt that was included in the node's canonical chain. */
    private Optional<EthereumReceipt> find(EthereumAttempts attempts) throws IOException {
        for (Hash hash : attempts.hashes()) {
            Optional<Long> number = node.blockNumberOf(hash);
            Optional<EthereumNode.ChainBlock> block = number.isPresent() ? node.block(number.get()) : Optional.empty();
            if (block.isPresent() && block.get().transactions().contains(hash)) {
                return Optional.of(
                        new EthereumReceipt(chainId, number.get(), block.get().hash(), hash));
            }
        }
        return Optional.empty();
    }

    private Progress confirm(EthereumReceipt receipt, Hash digest, EthereumAttempts attempts) throws IOException {
        for (EthereumNode queried : nodes) {
            if (queried.block(Tag.FINALIZED).number() < receipt.blockNumber()) {
                return waitFor(attempts.mined());
            }
        }
        WitnessTrust.Finding first = receipt.checkAt(node, digest);
        if (!(first instanceof WitnessTrust.Confirmed confirmed)) {
            return new Progress.Failed(first.describe());
        }
        for (EthereumNode other : nodes.subList(1, nodes.size())) {
            WitnessTrust.Finding second = receipt.checkAt(other, digest);
            if (!second.equals(first)) {
                return new Progress.Failed(other + " does not confirm what the first node says: " + second.describe());
            }
        }
        return new Progress.Stamped(confirmed.time(), Optional.empty(), receipt.toBytes());
    }

    /** Sends the newest attempt, which is not mined yet, and replaces it if it has been pending too long. */
    private Progress send(Hash digest, EthereumAttempts attempts) throws IOException {
        Attempt newest = attempts.newest();
        Optional<String> rejection = Optional.empty();
        try {
            node.send(newest.transaction());
        } catch (RpcError e) {
            rejection = node.knows(newest.hash()) ? Optional.empty() : Optional.of(e.getMessage());
        }
        if (isSpent(newest, Tag.LATEST)) {
            return waitFor(attempts); // just mined, or superseded by another transaction; wait for finality
        }
        if (node.balance(newest.sender()).compareTo(newest.fees().maxCost()) < 0) {
            return new Progress.Failed("the account " + EthereumNode.hex(newest.sender()) + " on chain " + chainId
                    + " needs " + newest.fees().maxCost() + " wei; fund the account");
        }
        if (isOverdue(newest)) {
            return signWithHigherFees(digest, attempts);
        }
        if (attempts.seenInBlock()) {
            return new Progress.Failed("chain " + chainId + " was reorganised; the transaction has been sent again");
        }
        return rejection.isPresent() ? new Progress.Failed(rejection.get()) : waitFor(attempts);
    }

    private Progress signWithNewNonce(Hash digest, Optional<EthereumAttempts> earlier) throws IOException {
        long gas = node.estimateGas(key.address(), EthereumReceipt.dataFor(digest));
        Optional<Fees> fees = policy.first(gas, node.block(Tag.LATEST).baseFee(), node.suggestedTip());
        return sign(digest, node.nextNonce(key.address(), Tag.PENDING), fees, earlier);
    }

    private Progress signWithHigherFees(Hash digest, EthereumAttempts attempts) throws IOException {
        Attempt stuck = attempts.newest();
        if (node.nextNonce(key.address(), Tag.PENDING) < stuck.nonce()) {
            // A transaction with a lower nonce was dropped, so a higher fee will not help: fill the nonce gap.
            return signWithNewNonce(digest, Optional.of(attempts));
        }
        Optional<Fees> fees = policy.raised(stuck.fees(), node.block(Tag.LATEST).baseFee(), node.suggestedTip());
        return sign(digest, stuck.nonce(), fees, Optional.of(attempts));
    }

    private Progress sign(Hash digest, long nonce, Optional<Fees> fees, Optional<EthereumAttempts> earlier) {
        if (fees.isEmpty()) {
            return new Progress.Failed("a transaction on chain " + chainId + " would cost more than the limit of "
                    + policy.maxCost() + " wei; wait for lower fees, or raise the limit");
        }
        Bytes transaction = key.transaction(chainId, nonce, fees.get(), EthereumReceipt.dataFor(digest));
        Attempt attempt = new Attempt(chainId, key.address(), nonce, fees.get(), clock.instant(), transaction);
        EthereumAttempts attempts =
                earlier.map(old -> old.replacedBy(attempt)).orElse(new EthereumAttempts(attempt, List.of(), false));
        return new Progress.Pending(attempts.toBytes(), Duration.ZERO);
    }

    /** If the clock is set back, an attempt must not have to wait for the clock to reach its signing time again. */
    private boolean isOverdue(Attempt attempt) {
        return Duration.between(attempt.signedAt(), clock.instant()).abs().compareTo(REPLACEMENT_TIMEOUT) >= 0;
    }

    private static Progress waitFor(EthereumAttempts attempts) {
        return new Progress.Pending(attempts.toBytes(), EthereumReceipt.SLOT);
    }
}
