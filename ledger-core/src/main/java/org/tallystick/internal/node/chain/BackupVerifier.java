package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.RecoveryNotice;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;

/**
 * Verifies the records of a restored backup, which anybody may have edited. {@link StoreVerifier} shows that the blocks and the
 * state match the headers. This class adds that the headers are certified from the genesis on, and that no other record is
 * served. Blocks on disk I/O.
 *
 * @param checkpoint a block and configuration that the backup must have; a shorter backup must end in its epoch
 * @param recoveries the ids of the recoveries after the checkpoint that the operator accepts
 */
public record BackupVerifier(
        Genesis genesis,
        ConsensusEngine engine,
        SignatureVerifier signatures,
        Checkpoint checkpoint,
        Set<Hash> recoveries) {
    public BackupVerifier {
        recoveries = Set.copyOf(recoveries);
        if (!engine.name().equals(genesis.engine())) {
            throw new LedgerException("the ledger has the engine " + genesis.engine() + ", not " + engine.name());
        }
        if (!checkpoint.chainId().equals(GenesisCodec.chainId(genesis))) {
            throw new LedgerException("the checkpoint belongs to another ledger, " + checkpoint.chainId());
        }
    }

    /** Returns the last height. Throws CORRUPT at the first record that fails. Removes harmless records that cannot be verified. */
    long verify(LedgerStore store) {
        List<RecoveryNotice> unaccepted;
        StoreReport report;
        try {
            report = StoreVerifier.full(store, genesis);
            if (!report.clean()) {
                throw invalid(report.findings().get(0).toString(), null);
            }
            unaccepted = new Verification(this, store, report.height()).run();
        } catch (StorageException e) {
            throw e;
        } catch (MalformedException
                | RuntimeException e) { // the readers of keys and small values expect a node's own records
            throw invalid("a record cannot be read: " + e, e);
        }
        if (!unaccepted.isEmpty()) {
            throw new LedgerException(
                    "the backup contains the " + unaccepted.get(0).describe()
                            + ". Former governors could have signed it. If the current governors confirm its id, add it to"
                            + " the setting recoveries or pass it to LedgerStores.restore; or use a checkpoint from after"
                            + " the recovery");
        }
        return report.height();
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw invalid(otherwise, null);
        }
    }

    private static StorageException invalid(String reason, Throwable cause) {
        return new StorageException(
                StorageException.Kind.CORRUPT,
                "the backup is corrupt or was modified: " + reason + "; restore another backup",
                cause);
    }

    private static final class Verification {
        private final BackupVerifier verifier;
        private final LedgerStore store;
        private final ChainReader reader;
        private final long head;
        private final Columns.Retained retained;
        private final List<RecoveryNotice> unaccepted = new ArrayList<>();
        private LedgerConfig config;
        private long headers;
        private long bodies;
        private long certificates;
        private long transactions;

        Verification(BackupVerifier verifier, LedgerStore store, long head) {
            this.verifier = verifier;
            this.store = store;
            this.reader = new ChainReader(store);
            this.head = head;
            this.retained = Columns.Retained.read(store);
            this.config = verifier.genesis().config();
        }

        /** Returns the recoveries that lack the operator's consent. */
        List<RecoveryNotice> run() throws MalformedException {
            require(
                    reader.header(0).isPresent()
                            && Math.max(
                                            retained.contiguousFrom(),
                                            Columns.unexecuted(store).end())
                                    <= head + 1,
                    "its range of blocks is wrong");
            store.scan(ColumnFamily.HEADERS, Columns.height(0), Columns.height(head + 1), (key, value) -> {
                require(key.length == Long.BYTES, "a header has no height");
                checkBlock(reader.header(Columns.toHeight(key)).orElseThrow());
                return true;
            });
            checkCheckpoint();
            checkNoSurplusRecords();
            checkHistoryTree();
            StateHistoryReplay.verify(store, head);
            removeInvalidEvidence();
            return unaccepted;
        }

        /** A header is authentic if it is certified, or if its child is stored, whose parent hash {@link StoreVerifier} has checked. */
        private void checkBlock(BlockHeader header) {
            long height = header.height();
            Hash hash = HeaderCodec.hash(header);
            boolean endsEpoch = !header.configHash().equals(header.nextConfigHash());
            headers++;
            require(header.configHash().equals(ConfigCodec.hash(config)), "block " + height + " has other validators");
            FinalityVerifier finality = new RecoveryFinalityVerifier(
                    verifier.engine().finalityVerifier(config.parameters()), config.governance());
            if (height > 0
                    && (endsEpoch
                            || has(ColumnFamily.CERTIFICATES, height)
                            || !has(ColumnFamily.HEADERS, height + 1))) {
                certificates++;
                require(
                        finality.isFinal(
                                verifier.checkpoint().chainId(),
                                config.validators(),
                                header,
                                hash,
                                reader.certificate(height),
                                verifier.signatures()),
                        "block " + height + " has no valid certificate");
            }
            if (RecoveryBlock.isRecovery(header)) {
                // A recovery header from a snapshot's proof is only kept for proofs, whatever its unsigned fields are.
                boolean isServed = height == head || has(ColumnFamily.BODIES, height);
                require(!isServed || RecoveryBlock.isEmpty(header), "the recovery block " + height + " is not empty");
                require(
                        height < head || RecoveryBlock.followsFromParent(store, header, config, verifier.genesis()),
                        "block " + height + " does not follow from its recovery");
                checkConsent(height, hash);
            } else if (height > 0
                    && !finality
                            .supportsLightClients()) { // such a certificate relies on the rules of the chain below it
                BlockHeader parent = reader.header(height - 1).orElseThrow();
                require(
                        verifier.engine()
                                .headerRule(config.parameters())
                                .violation(config.validators(), parent, header, hash)
                                .isEmpty(),
                        "block " + height + " violates the rules of the engine");
            }
            if (retained.contains(height)) {
                bodies++;
                transactions += header.transactionCount();
            }
            if (endsEpoch) {
                enterNextEpoch(header);
            }
        }

        /** A checkpoint vouches for the recoveries that lead to it. */
        private void checkConsent(long height, Hash hash) {
            Checkpoint trusted = verifier.checkpoint();
            RecoveryNotice recovery = RecoveryNotice.of(
                    trusted.chainId(),
                    RecoveryBlock.read(reader.certificate(height)).orElseThrow(),
                    config.governance().orElseThrow());
            boolean precedesCheckpoint = height <= trusted.height()
                    && config.epoch() < trusted.config().epoch();
            if (!precedesCheckpoint
                    && !hash.equals(trusted.block())
                    && !verifier.recoveries().contains(recovery.id())) {
                unaccepted.add(recovery);
            }
        }

        private void enterNextEpoch(BlockHeader last) {
            long epoch = config.epoch() + 1;
            Optional<LedgerConfig> next = EpochTransitionStore.read(store, epoch)
                    .filter(change -> change.height() == last.height())
                    .map(EpochTransitionStore.Change::next)
                    .filter(found -> ConfigCodec.hash(found).equals(last.nextConfigHash()));
            require(
                    next.isPresent() && next.equals(reader.config(epoch)),
                    "the configuration of epoch " + epoch + " is wrong");
            config = next.orElseThrow();
        }

        private Optional<LedgerConfig> configOf(long epoch) {
            return epoch == 0 ? Optional.of(verifier.genesis().config()) : reader.config(epoch);
        }

        /** Former validators can sign any history root, so the backup must also pass through the checkpoint's epoch. */
        private void checkCheckpoint() {
            Checkpoint trusted = verifier.checkpoint();
            BlockHeader last = reader.header(head).orElseThrow();
            if (trusted.height() > head) {
                boolean isCertified =
                        !RecoveryBlock.isRecovery(last) && last.configHash().equals(ConfigCodec.hash(trusted.config()));
                if (head > 0 && !isCertified) {
                    throw new StorageException(
                            StorageException.Kind.CORRUPT,
                            "the backup ends below the checkpoint and in another epoch, so former validators could"
                                    + " have forged it; use a checkpoint from the time of the backup, or start with"
                                    + " an empty store");
                }
            } else if (trusted.height() > 0) {
                long epoch = trusted.config().epoch();
                boolean hasEpoch = configOf(epoch).equals(Optional.of(trusted.config()))
                        && (head == trusted.height()
                                || EpochTransitionStore.firstHeight(store, epoch)
                                                .orElseThrow()
                                        <= head);
                require(
                        hasEpoch && reader.hash(trusted.height()).stream().allMatch(trusted.block()::equals),
                        "it is on another branch than the checkpoint");
                if (!new AncestryVerifier(store).proves(last, trusted.height(), trusted.block())) {
                    throw new StorageException(
                            StorageException.Kind.CORRUPT,
                            "the backup does not prove that it continues the checkpoint's block; it is on another"
                                    + " branch, or skipped that block with a snapshot. Use a checkpoint from the"
                                    + " time of the backup");
                }
            }
        }

        /** Every expected record has been checked, so equal counts exclude all others. */
        private void checkNoSurplusRecords() {
            requireCount(ColumnFamily.HEADERS, headers);
            // Replacing a snapshot's recovery header with the real one leaves its hash behind.
            Backup.removeIf(
                    store,
                    ColumnFamily.BLOCK_HASHES,
                    (hash, height) -> reader.header(Columns.toHeight(height))
                            .filter(header -> RecoveryBlock.isRecovery(header)
                                    && !HeaderCodec.hash(header).equals(Hash.of(hash)))
                            .isPresent());
            requireCount(ColumnFamily.BLOCK_HASHES, headers);
            requireCount(ColumnFamily.CERTIFICATES, certificates);
            requireCount(ColumnFamily.BODIES, bodies);
            requireCount(ColumnFamily.RECEIPTS, bodies);
            // Pruning a corrupt block leaves the locations of its transactions behind.
            Backup.removeIf(
                    store, ColumnFamily.TRANSACTIONS, (id, location) -> !retained.contains(Columns.toHeight(location)));
            requireCount(ColumnFamily.TRANSACTIONS, transactions);
            for (LongFunction<byte[]> key : List.<LongFunction<byte[]>>of(Columns::config, EpochTransitionStore::key)) {
                require(
                        count(ColumnFamily.META, key.apply(config.epoch() + 1), key.apply(Long.MAX_VALUE)) == 0,
                        "it has an epoch that no block starts");
            }
        }

        private void checkHistoryTree() throws MalformedException {
            HistoryTree tree = new HistoryTree(store);
            BlockHeader last = reader.header(head).orElseThrow();
            MerkleFrontier stored = Columns.Head.decode(store.get(ColumnFamily.META, Columns.HEAD))
                    .history();
            require(tree.frontierAfter(last).equals(Optional.of(stored)), "the history of its last block is wrong");
            store.scan(ColumnFamily.HISTORY, new byte[0], null, (key, node) -> {
                require(tree.followsFromHeaders(key, Hash.of(node)), "its history tree does not match its headers");
                return true;
            });
        }

        /** A node also keeps its engine's reports of equivocation if the engine has no verifier for them. */
        private void removeInvalidEvidence() {
            EvidenceVerifier evidenceVerifier = verifier.engine().evidenceVerifier();
            Backup.removeIf(store, ColumnFamily.EVIDENCE, (id, encoded) -> {
                try {
                    Evidence evidence = EvidenceCodec.decode(Bytes.wrap(encoded));
                    return !Arrays.equals(id, EvidenceCodec.id(evidence).toArray())
                            || !evidence.chainId().equals(verifier.checkpoint().chainId())
                            || !evidence.engine().equals(verifier.engine().name())
                            || configOf(evidence.epoch())
                                    .filter(own ->
                                            evidenceVerifier.proves(evidence, own.validators(), verifier.signatures()))
                                    .isEmpty();
                } catch (MalformedException e) {
                    return true;
                }
            });
        }

        private boolean has(ColumnFamily column, long height) {
            return store.get(column, Columns.height(height)) != null;
        }

        private void requireCount(ColumnFamily column, long expected) {
            require(count(column, new byte[0], null) == expected, column + " has records that belong to no block");
        }

        private long count(ColumnFamily column, byte[] from, byte[] to) {
            long[] count = new long[1];
            store.scan(column, from, to, (key, value) -> {
                count[0]++;
                return true;
            });
            return count[0];
        }
    }
}
