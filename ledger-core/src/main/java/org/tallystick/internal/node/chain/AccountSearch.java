package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.internal.common.schema.AccountFields;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.spi.storage.ColumnFamily;

/**
 * Searches the latest state for an account. It needs neither blocks nor a history, so the result is the same on a pruned node.
 * An account that has spent all its tokens is found too: it has sent a transaction, or is a contract or an office.
 *
 * <p>Blocks on disk I/O. An instance serves one search.
 */
public final class AccountSearch {
    /** The state has no index of accounts, so a scan needs a bound. */
    private static final int MAX_BYTES_PER_CONTRACT = 16 << 20;

    private final ChainView view;
    private final AccountId account;
    private final byte[] id;
    private long scannedBytes;
    private boolean isFound;

    private AccountSearch(ChainView view, AccountId account) {
        this.view = view;
        this.account = account;
        this.id = account.hash().toArray();
    }

    /** See {@link org.tallystick.api.LedgerState#hasSeen}. */
    public static boolean hasSeen(ChainView view, Collection<SchemaDecoder> contracts, AccountId account) {
        AccountSearch search = new AccountSearch(view, account);
        return search.isContract(contracts)
                || search.exists(StateKey.account(account))
                || search.hasSent()
                || contracts.stream().anyMatch(search::isKeyOfTable)
                || contracts.stream().anyMatch(search::isInAnyRow);
    }

    private boolean isContract(Collection<SchemaDecoder> contracts) {
        return Stream.of(
                        Stream.of(BatchContract.ID),
                        contracts.stream().map(decoder -> decoder.schema().contract()),
                        view.head().versions().active().stream().map(version -> new ContractId(version.name())))
                .flatMap(ids -> ids)
                .anyMatch(contract -> contract.account().equals(account));
    }

    private boolean hasSent() {
        int lanes = view.head().epochInfo().config().parameters().maxLanes();
        return IntStream.range(0, lanes).anyMatch(lane -> exists(StateKey.lane(account, lane)));
    }

    private boolean isKeyOfTable(SchemaDecoder decoder) {
        return decoder.schema().tables().stream()
                .filter(table -> table.key() == FieldType.Basic.ACCOUNT)
                .map(table -> decoder.stateKey(table.name(), decoder.encodeKey(table.name(), account)))
                .anyMatch(key -> exists(StateKey.of(decoder.schema().contract(), key)));
    }

    private boolean exists(StateKey key) {
        return view.state(HashedKey.of(key)) != null;
    }

    private boolean isInAnyRow(SchemaDecoder decoder) {
        int subtree =
                StateKeys.subtreeOf(StateKeys.hash(decoder.schema().contract().name(), Bytes.EMPTY));
        byte[] end = subtree == -1 ? null : prefixOf(subtree + 1);
        scannedBytes = 0;
        view.snapshot().scan(ColumnFamily.STATE, prefixOf(subtree), end, (key, row) -> {
            byte[] record = Objects.requireNonNullElse(StateRows.record(view.snapshot(), key, row), row);
            scannedBytes += record.length;
            isFound = containsId(record) && hasAccountField(decoder, record);
            return !isFound && scannedBytes < MAX_BYTES_PER_CONTRACT;
        });
        return isFound;
    }

    private static byte[] prefixOf(int subtree) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(subtree).array();
    }

    private boolean containsId(byte[] record) {
        for (int at = 0; at + id.length <= record.length; at++) {
            if (record[at] == id[0] && Arrays.equals(record, at, at + id.length, id, 0, id.length)) {
                return true;
            }
        }
        return false;
    }

    /** The same bytes can be the id of an asset or a transaction, which a user may have pasted by mistake. */
    private boolean hasAccountField(SchemaDecoder decoder, byte[] record) {
        try {
            StateKey key = StateRecords.keyIn(record);
            return key.space().equals(decoder.schema().contract().name())
                    && decoder.entry(key.key(), Optional.of(StateRecords.valueIn(record))).stream()
                            .flatMap(entry -> Stream.of(entry.key(), entry.value()))
                            .flatMap(AccountFields::in)
                            .anyMatch(account::equals);
        } catch (MalformedException e) {
            return false; // a contract can write bytes that its schema does not describe
        }
    }
}
