package org.tallystick.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.JoinCheckpoint;
import org.tallystick.node.internal.TrustFileService;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;

/** The checkpoint that a node trusts, and the trust file that it keeps for others. The methods block on disk I/O. */
record NodeTrust(NodeSettings settings) {
    /** Gives a node its checkpoint and its trust file. The setting {@code checkpoint} overrides the checkpoint of the join. */
    void addTo(LedgerBuilder node, GenesisFile.Content content) {
        Genesis genesis = content.genesis();
        boolean hasProofs = settings.engines()
                .find(genesis.engine())
                .filter(engine -> supportsLightClients(engine, genesis))
                .isPresent();
        Optional<Checkpoint> ofJoin = hasProofs ? ofJoin(genesis) : Optional.empty();
        Optional<Checkpoint> trusted = configured().or(() -> ofJoin);
        trusted.ifPresent(node::checkpoint);
        node.service(new TrustFileService(settings.path(Setting.DIRECTORY), content.peers(), trusted, hasProofs));
    }

    private static boolean supportsLightClients(ConsensusEngine engine, Genesis genesis) {
        try {
            return engine.finalityVerifier(genesis.parameters()).supportsLightClients();
        } catch (IllegalArgumentException wrongSettings) {
            throw new LedgerException(wrongSettings.getMessage(), wrongSettings);
        }
    }

    /** The setting {@code genesis} may name a trust file. A checkpoint of another ledger is left over from a mistaken join. */
    private Optional<Checkpoint> ofJoin(Genesis genesis) {
        JoinCheckpoint join = new JoinCheckpoint(settings.path(Setting.DIRECTORY));
        if (join.isJoining()) {
            join.saveIfJoining(TrustFile.load(settings.path(Setting.GENESIS)));
        }
        return join.read().filter(given -> given.chainId().equals(GenesisCodec.chainId(genesis)));
    }

    /** Reads the trust file or checkpoint file of {@link Setting#CHECKPOINT}, if it is set. */
    Optional<Checkpoint> configured() {
        if (settings.text(Setting.CHECKPOINT).isEmpty()) {
            return Optional.empty();
        }
        Path file = settings.path(Setting.CHECKPOINT);
        if (file.normalize().equals(settings.file(TrustFile.NAME))) {
            throw settings.wrong(
                    Setting.CHECKPOINT,
                    "the node overwrites " + file + " with its own trust file; store the member's under another name");
        }
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            byte[] content = in.readNBytes(GenesisJson.MAX_BYTES + 1);
            if (content.length > 0 && content[0] == 't') { // as a checkpoint file begins, and no JSON object
                return Optional.of(Checkpoint.read(Bytes.wrap(content)));
            }
            TrustFile trust = TrustFile.load(file);
            if (!trust.hasCheckpoint()) {
                throw new MalformedException("it has only a genesis");
            }
            return Optional.of(trust.checkpoint());
        } catch (IOException | MalformedException | LedgerException e) {
            throw settings.wrong(
                    Setting.CHECKPOINT, "expected a trust file, or a file of tallystick checkpoint: " + e.getMessage());
        }
    }
}
