package org.tallystick.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.internal.common.codec.JsonFiles;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.AtomicFiles;

/**
 * What a verifier, a remote client or a joining node trusts: a ledger's genesis, and a recent checkpoint. A node keeps one current,
 * as {@code trust.json} in its directory. It has no secret. Get it from a member, never from the sender of a proof. Immutable.
 *
 * <p>The file is a {@linkplain GenesisFile genesis file} with the checkpoint as one more member.
 *
 * @param checkpoint {@link Checkpoint#of the genesis's own} if no later block is known
 * @param peers the bootstrap peers of the {@linkplain GenesisFile.Content genesis file}, for a joining node; may be empty
 */
public record TrustFile(Genesis genesis, Checkpoint checkpoint, List<String> peers) {
    /** The name of the file in a node's directory. */
    public static final String NAME = "trust.json";

    /** Checks that the checkpoint belongs to the genesis. */
    public TrustFile {
        peers = new GenesisFile.Content(genesis, peers).peers();
        Checkpoint first = Checkpoint.of(genesis);
        if (!checkpoint.chainId().equals(first.chainId())) {
            throw new IllegalArgumentException(
                    "the checkpoint belongs to the ledger " + checkpoint.chainId() + ", not " + first.chainId());
        }
        if (first.trust().isPresent() && checkpoint.trust().isEmpty()) {
            throw new IllegalArgumentException(
                    "the checkpoint has no trusting period, which a ledger with staking needs");
        }
    }

    /** A trust file without bootstrap peers. */
    public TrustFile(Genesis genesis, Checkpoint checkpoint) {
        this(genesis, checkpoint, List.of());
    }

    /**
     * Reads a trust file, or a genesis file, which has no checkpoint. Blocks on disk I/O.
     *
     * @throws LedgerException if the file is missing, unreadable or invalid; the message names the file and the cause
     */
    public static TrustFile load(Path file) {
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            return parse(JsonFiles.parse(in));
        } catch (NoSuchFileException e) {
            throw new LedgerException(
                    "there is no trust file " + file + "; get " + NAME + " from the directory of a member's node", e);
        } catch (IOException e) {
            throw new LedgerException("the trust file " + file + " cannot be read: " + e, e);
        } catch (MalformedException e) {
            throw new LedgerException("the trust file " + file + " is not valid: " + e.getMessage(), e);
        }
    }

    private static TrustFile parse(JsonNode root) throws MalformedException {
        Genesis genesis = GenesisJson.genesis(root);
        List<String> peers = GenesisJson.peers(root);
        JsonNode member = root.members().get(GenesisJson.CHECKPOINT);
        if (member == null) {
            return new TrustFile(genesis, Checkpoint.of(genesis), peers);
        }
        return member.create(() -> new TrustFile(genesis, Checkpoint.read(Bytes.fromHex(member.text())), peers));
    }

    /** Returns whether there is a checkpoint besides the genesis. */
    public boolean hasCheckpoint() {
        return !checkpoint.block().equals(Hash.ZERO);
    }

    /**
     * Returns a verifier. It verifies a proof from before the checkpoint's epoch from the genesis, as {@link LightClient#of} does.
     *
     * @param finality such as {@code new BftEngine()::finalityVerifier}
     */
    public LightClient lightClient(Function<Parameters, FinalityVerifier> finality) {
        return LightClient.of(genesis, checkpoint, finality);
    }

    /** Returns the text of the file. */
    public String toJson() {
        return GenesisJson.print(
                genesis, peers, hasCheckpoint() ? Optional.of(checkpoint.toBytes()) : Optional.empty());
    }

    /**
     * Creates or replaces the file, atomically and durably. Blocks on disk I/O.
     *
     * @throws LedgerException if it cannot be written
     */
    public void save(Path file) {
        try {
            AtomicFiles.replaceText(file, toJson());
        } catch (IOException e) {
            throw new LedgerException("the trust file " + file + " cannot be written: " + e, e);
        }
    }

    @Override
    public String toString() {
        return "trust in the ledger " + checkpoint.chainId() + " at block " + checkpoint.height();
    }
}
