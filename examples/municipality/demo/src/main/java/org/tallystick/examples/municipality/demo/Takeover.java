package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.model.NodeId;
import org.tallystick.proof.Checkpoint;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;

/**
 * Manages the files for a takeover. The neighbour stores the town's encrypted keys and settings; blocks and dossiers are
 * fetched from the other nodes. Every step can safely be retried after a crash.
 *
 * @param directory the town's root directory
 */
record Takeover(Path directory) {
    private static final List<String> DEPOSITED = List.of(
            "genesis.json",
            "node.p12",
            "account.p12",
            "service.p12",
            "sign-in.p12",
            "pin.p12",
            "passphrase",
            DemoTownNode.SETTINGS);

    /** Marker file in the successor's directory until the governors start a new epoch. */
    private static final String AWAITS_EPOCH = "awaits-epoch";

    Path successor() {
        return directory.resolve("municipality-at-neighbour");
    }

    boolean hasSuccessor() {
        return Files.exists(successor());
    }

    private Path deposit() {
        return directory.resolve("keys-at-neighbour");
    }

    /** Deposits with the neighbour the files that a successor needs but cannot fetch. */
    void depositKeys(Path home) {
        try {
            copyFiles(home, deposit());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot give the neighbour the town's keys", e);
        }
    }

    /** Atomically creates the successor's directory from the deposited files and a backup of another member's node. */
    void prepareSuccessor(Ledger member, NodeId town) throws IOException {
        Path draft = directory.resolve("successor.draft");
        AtomicFiles.deleteTree(draft);
        copyFiles(deposit(), draft);
        Path backup = draft.resolve("ledger.backup");
        Checkpoint trusted = member.governance().checkpoint(); // covers the recoveries that the member has accepted
        member.operations().backup(backup).join();
        LedgerStores.restore(
                backup,
                RocksDbStorage.at(draft.resolve("store")),
                member.genesis(),
                new BftEngine(),
                trusted,
                Set.of());
        Files.delete(backup);
        AttachmentRecords.CustodianTasks duties = member.query(
                        new AttachmentRecords.CustodianTasksOf(AccountCodec.idOf(town.key())))
                .join();
        DemoTownNode.set(draft, Map.of("declare-loss", duties.store().lossCode()));
        Files.createFile(draft.resolve(AWAITS_EPOCH));
        AtomicFiles.rename(draft, successor());
    }

    /** A restored validator votes only from a new epoch, so this starts one if needed. */
    void letVote(Runnable startEpoch) {
        Path mark = successor().resolve(AWAITS_EPOCH);
        if (Files.exists(mark)) {
            startEpoch.run();
            try {
                Files.delete(mark);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String name : DEPOSITED) {
            Files.copy(
                    from.resolve(name),
                    to.resolve(name),
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
