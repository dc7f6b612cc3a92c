package org.tallystick.internal.node.chain;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;

/**
 * Verifies recovery blocks by the governors' signatures, and delegates all others to the engine. It uses the governors of the
 * block's epoch, so a forged recovery is detected without the parent state. Stateless.
 */
public record RecoveryFinalityVerifier(FinalityVerifier engine, Optional<Governance> governance)
        implements FinalityVerifier {
    @Override
    public boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures) {
        if (!RecoveryBlock.isRecovery(header)) {
            return engine.isFinal(chainId, validators, header, hash, certificate, signatures);
        }
        Optional<RecoveryCertificate> recovery = RecoveryBlock.read(certificate);
        return governance.isPresent()
                && recovery.isPresent()
                && header.chainId().equals(chainId)
                && isOf(recovery.get().statement(), header, validators)
                && recovery.get().isValid(chainId, governance.get(), signatures);
    }

    private static boolean isOf(RecoveryStatement statement, BlockHeader header, ValidatorSet validators) {
        return header.height() == statement.height() + 1
                && header.parent().equals(statement.block())
                && header.timestamp() == statement.timestamp()
                && statement.config().epoch() == validators.epoch() + 1
                && header.nextConfigHash().equals(ConfigCodec.hash(statement.config()));
    }

    @Override
    public boolean supportsLightClients() {
        return engine.supportsLightClients();
    }

    @Override
    public List<Integer> signers(Hash chainId, ValidatorSet validators, Bytes certificate) {
        return engine.signers(chainId, validators, certificate);
    }
}
