package org.tallystick.gateway.internal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Metrics;
import org.tallystick.api.Preview;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.TransactionSignature;

/** What the gateway sends and takes, as records. A field of type {@code Object} has a value by a contract's schema. */
final class Documents {
    private Documents() {}

    record Problem(int status, String title, String reason, String detail, Optional<NamedRecord> revert) {}

    /** A call, event or reason: its value, or its bytes when no schema here describes them. */
    record NamedRecord(ContractId contract, String name, Optional<Object> value, Optional<Bytes> encoded) {}

    record HealthReport(boolean ready, String state, String detail, Hash chainId, Instant time) {}

    record NodeStatus(
            HealthReport health,
            List<String> warnings,
            NodeId node,
            BlockRef head,
            long epoch,
            int pending,
            long storeBytes,
            int quorum,
            List<Metrics.Participation> validators,
            List<PeerEntry> peers,
            List<AccountName> governors,
            List<QuotaEntry> quotas,
            Optional<Long> projectionLag) {}

    record QuotaEntry(String organisation, long bytesPerDay, long bytesUsed, long stateBytes, long stateUsed) {}

    record PeerEntry(NodeId node, Optional<String> name, String address) {}

    record AccountName(AccountId account, String name) {}

    record GenesisDocument(Hash chainId, Bytes encoded, String text) {}

    record SchemaList(List<Object> contracts) {}

    record AccountDocument(AccountId id, Optional<AccountRecord> keys, Optional<String> organisation) {}

    record LaneState(int lane, long sequence, Instant validUntil, long resourceLimit) {}

    record Draft(AccountId sender, Optional<Integer> lane, Object call) {}

    record Prepared(Hash id, Bytes body, Bytes message) {}

    record Submission(Bytes body, List<TransactionSignature> signatures) {}

    enum Standing {
        SUCCEEDED,
        REVERTED,
        FAILED,
        PENDING,
        DROPPED,
        INDETERMINATE
    }

    record TransactionDocument(Hash id, Standing status, Optional<String> detail, Optional<ReceiptDocument> receipt) {}

    record ReceiptDocument(
            long height,
            int index,
            Optional<Instant> time,
            AccountId sender,
            NamedRecord call,
            Optional<Object> result,
            Optional<NamedRecord> revert,
            List<NamedRecord> events) {}

    record TransactionList(List<TransactionDocument> transactions) {}

    record BlockLine(
            long height, Hash hash, Hash parent, Hash stateRoot, Instant time, String proposer, int transactionCount) {}

    record BlockList(List<BlockLine> blocks) {}

    record BlockDocument(BlockLine block, List<TransactionDocument> transactions) {}

    record QueryAnswer(long height, Optional<Object> value) {}

    /** An entry of a table, which has no value when it was removed; or an event, which has no key. */
    record RowDocument(
            String contract,
            String name,
            long height,
            Optional<Object> key,
            Optional<Object> value,
            Optional<Hash> transaction,
            Optional<Instant> time,
            Optional<AccountId> sender) {}

    /** A page of a list. A stream from its {@code position} has the later changes. */
    record RowList(long height, String position, List<RowDocument> rows, Optional<String> next) {}

    record PreviewDocument(
            List<String> sentences,
            Optional<String> obstacle,
            List<Preview.ValueChange> changes,
            List<String> warnings) {}
}
