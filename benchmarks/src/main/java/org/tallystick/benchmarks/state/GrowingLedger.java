package org.tallystick.benchmarks.state;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.tallystick.api.Retention;
import org.tallystick.benchmarks.fixture.BenchLedger;
import org.tallystick.benchmarks.fixture.Transfers;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignatureScheme;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.spi.storage.Storage;
import org.tallystick.testkit.TokenCalls;

/**
 * A chain with a growing number of accounts, and token transfers among them. Not thread-safe.
 *
 * <p>A new account gets the two state entries that a funded account has after its first call: a balance and a sequence number.
 * They are written without transactions. Keys and signatures are placeholders, and are never verified.
 */
final class GrowingLedger implements AutoCloseable {
    private static final int ENTRIES_PER_ACCOUNT = 2;
    private static final int ENTRIES_PER_FILLING_BLOCK = 60_000;
    private static final int MAX_PARTITIONS = 1 << 14;
    private static final long VALID_UNTIL = Transfers.START_MILLIS + 3_000_000;
    private static final Bytes SIGNATURE = Bytes.wrap(new byte[64]);

    private final BenchLedger ledger;
    private final TokenContract token = new TokenContract();
    private final Hash chainId = BenchLedger.chainId();
    private final Hash asset = TokenContract.assetId(account(0), "EUR");
    private final List<Bytes> initialValues =
            List.of(token.balances().encode(Amount.of(1_000_000)), AccountValidator.encodeSequence(1));
    private final SplittableRandom random = new SplittableRandom(1);
    private final Bytes memo;
    private final int[] transfersSent;
    private int accounts;

    GrowingLedger(Storage storage, int maxAccounts) {
        ledger = new BenchLedger(storage, new Ed25519Verifier(), Retention.ALL_BLOCKS);
        transfersSent = new int[maxAccounts];
        int withoutMemo = TokenCalls.transfer(asset, account(0), 1, Bytes.EMPTY).size();
        memo = Bytes.wrap(new byte[Transfers.CALL_BYTES - withoutMemo]);
    }

    private static PublicKey key(int number) {
        return new PublicKey(
                SignatureScheme.ED25519,
                Bytes.wrap(ByteBuffer.allocate(32).putInt(number).array()));
    }

    private static AccountId account(int number) {
        return AccountCodec.idOf(key(number));
    }

    private HashedKey stateKey(int entry) {
        AccountId account = account(entry / ENTRIES_PER_ACCOUNT);
        return HashedKey.of(
                entry % ENTRIES_PER_ACCOUNT == 0
                        ? StateKey.of(
                                TokenContract.ID, token.balances().stateKey(new TokenContract.Holding(asset, account)))
                        : StateKey.lane(account, 0));
    }

    /** Divides each subtree into equal ranges. The first bytes of a hash name the subtree, so all balances share them. */
    static short partitionOf(HashedKey key, int partitions) {
        int position = ByteBuffer.wrap(key.hash().toArray()).getChar(StateKeys.SUBTREE_BITS / Byte.SIZE);
        return (short) ((position * partitions) >> Character.SIZE);
    }

    /** Adds accounts. Each block covers one partition, so that it changes only a small part of the trie. */
    void growTo(int total) {
        int first = accounts * ENTRIES_PER_ACCOUNT;
        short[] partitionOf = new short[total * ENTRIES_PER_ACCOUNT - first];
        int partitions = Math.min(MAX_PARTITIONS, 1 + partitionOf.length / ENTRIES_PER_FILLING_BLOCK);
        for (int i = 0; i < partitionOf.length; i++) {
            partitionOf[i] = partitionOf(stateKey(first + i), partitions);
        }
        for (int partition = 0; partition < partitions; partition++) {
            Map<HashedKey, Optional<Bytes>> entries = new TreeMap<>();
            for (int i = 0; i < partitionOf.length; i++) {
                if (partitionOf[i] == partition) {
                    entries.put(stateKey(first + i), Optional.of(initialValues.get(i % ENTRIES_PER_ACCOUNT)));
                }
            }
            ledger.write(new LinkedHashMap<>(entries));
        }
        accounts = total;
    }

    /** Returns the next block's transfers, each between two accounts that are chosen uniformly at random. */
    List<EncodedTransaction> nextTransfers(int count) {
        List<EncodedTransaction> transfers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int from = random.nextInt(accounts);
            Bytes call = TokenCalls.transfer(asset, account(random.nextInt(accounts)), 1, memo);
            Transaction body = new Transaction(
                    chainId,
                    account(from),
                    0,
                    ++transfersSent[from],
                    VALID_UNTIL,
                    TokenContract.ID,
                    call,
                    100_000,
                    List.of());
            transfers.add(EncodedTransaction.of(
                    new SignedTransaction(body, List.of(new TransactionSignature(key(from), SIGNATURE)))));
        }
        return transfers;
    }

    /**
     * Executes and commits a block.
     *
     * @throws IllegalStateException if a transfer does not succeed
     */
    void commit(List<EncodedTransaction> transfers) {
        BlockState block = ledger.build(transfers);
        for (Receipt receipt : block.receipts()) {
            if (!receipt.succeeded()) {
                throw new IllegalStateException("a transfer has failed: " + receipt);
            }
        }
        ledger.makeFinal(block);
    }

    long storeBytes() {
        return ledger.store().sizeInBytes();
    }

    @Override
    public void close() {
        ledger.close();
    }
}
