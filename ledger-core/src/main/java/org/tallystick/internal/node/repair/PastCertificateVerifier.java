package org.tallystick.internal.node.repair;

import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.node.chain.BlockRecordChecker;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.RecoveryFinalityVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.storage.StorageException;

/** Verifies the certificates of old blocks against the validators of their epochs, where these are known. Not thread-safe. */
public final class PastCertificateVerifier implements BlockRecordChecker.CertificateCheck {
    private final Genesis genesis;
    private final FinalChain chain;
    private final Function<Parameters, FinalityVerifier> finality;
    private final SignatureVerifier signatures;
    private LedgerConfig last;

    public PastCertificateVerifier(
            Genesis genesis,
            FinalChain chain,
            Function<Parameters, FinalityVerifier> finality,
            SignatureVerifier signatures) {
        this.genesis = genesis;
        this.chain = chain;
        this.finality = finality;
        this.signatures = signatures;
        this.last = genesis.config();
    }

    @Override
    public Optional<Boolean> isFinal(BlockHeader header, Hash hash, Bytes certificate) {
        return config(header)
                .map(config -> new RecoveryFinalityVerifier(finality.apply(config.parameters()), config.governance())
                        .isFinal(header.chainId(), config.validators(), header, hash, certificate, signatures));
    }

    /** Blocks are verified in sequence, so the epoch is usually the last one used. */
    private Optional<LedgerConfig> config(BlockHeader header) {
        Hash wanted = header.configHash();
        if (ConfigCodec.hash(last).equals(wanted)) {
            return Optional.of(last);
        }
        long current = chain.head().epochInfo().config().epoch();
        for (long epoch = chain.reader().epochOf(header.height()); epoch <= current; epoch++) {
            Optional<LedgerConfig> config = configOf(epoch);
            if (config.isPresent() && ConfigCodec.hash(config.get()).equals(wanted)) {
                last = config.get();
                return config;
            }
        }
        return Optional.empty();
    }

    /** A corrupt configuration is treated as unknown, which implies nothing about the certificates of its epoch. */
    private Optional<LedgerConfig> configOf(long epoch) {
        return epoch == 0
                ? Optional.of(genesis.config())
                : StorageException.unlessCorrupt(() -> chain.reader().config(epoch));
    }
}
