package org.tallystick.cli.internal.node;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;
import org.tallystick.node.internal.TrustFileService;
import org.tallystick.proof.Checkpoint;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Updates the node's trust file, or compares another one with the node's chain. */
@Command(name = "trust", description = "Update and show the trust file for verifiers, clients and joining nodes.")
public final class TrustCommand implements Remote {
    @Option(names = "--check", paramLabel = "FILE", description = "Compare this trust file with the node's chain.")
    private Path other;

    @Override
    public Reply run(RunningNode node) {
        Ledger ledger = node.ledger();
        if (other != null) {
            Checkpoint checkpoint = TrustFile.load(other).checkpoint();
            requireInChain(checkpoint, ledger);
            return reply(other, " agrees with this node's chain.", checkpoint);
        }
        Path file = TrustFileService.of(ledger)
                .orElseThrow(() -> Exit.USAGE.because("this node keeps no trust file"))
                .update();
        return reply(file, " is up to date.", TrustFile.load(file).checkpoint());
    }

    /** Describes a checkpoint in two lines, for comparing with another member. */
    static String describe(Checkpoint checkpoint) {
        String validators = checkpoint.config().validators().validators().stream()
                .map(Validator::name)
                .collect(Collectors.joining(", "));
        return checkpoint.id() + "\n            block " + checkpoint.height() + ", with the validators " + validators;
    }

    private static Reply reply(Path file, String verdict, Checkpoint checkpoint) {
        return Reply.ok(file + verdict + "\nLedger:     " + checkpoint.chainId() + "\nCheckpoint: "
                        + describe(checkpoint))
                .with("file", file.toString())
                .with("ledger", checkpoint.chainId())
                .with("id", checkpoint.id())
                .with("height", Long.toString(checkpoint.height()))
                .with("epoch", Long.toString(checkpoint.config().epoch()));
    }

    private void requireInChain(Checkpoint checkpoint, Ledger ledger) {
        if (!checkpoint.chainId().equals(ledger.chainId())) {
            throw Exit.OTHER_LEDGER.because(other + " belongs to another ledger, " + checkpoint.chainId());
        } else if (checkpoint.equals(Checkpoint.of(ledger.genesis()))) {
            return;
        }
        long height = checkpoint.height();
        Optional<FinalBlock> block = height < ledger.chain().firstRetained()
                ? Optional.empty()
                : ledger.chain().block(height).join();
        if (block.isEmpty()) {
            throw Exit.NOT_READY.because(other + " is not confirmed, since this node does not have block " + height);
        } else if (!matches(checkpoint, block.get().block().header(), ledger)) {
            throw Exit.OTHER_LEDGER.because(
                    other + " contradicts this node's chain at block " + height + "; do not use it");
        }
    }

    /** A forged checkpoint can pair a real block with other validators, or with a longer trusting period. */
    private static boolean matches(Checkpoint checkpoint, BlockHeader header, Ledger ledger) {
        Hash config = ConfigCodec.hash(checkpoint.config());
        Optional<Checkpoint.Trust> trust = ledger.genesis()
                .trustingPeriod()
                .map(period -> new Checkpoint.Trust(Instant.ofEpochMilli(header.timestamp()), period));
        return checkpoint.block().equals(HeaderCodec.hash(header))
                && (config.equals(header.nextConfigHash()) || config.equals(header.configHash()))
                && checkpoint.trust().equals(trust);
    }
}
