package org.tallystick.proof;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;

/**
 * A recovery signed by a threshold of the governors of the epoch that it ends. This does not prove that it is on the canonical
 * chain: their keys can sign for any block of that epoch, even years later. Nodes and verifiers therefore follow a recovery
 * only if given its id.
 *
 * @param id {@link RecoveryStatement#id}
 * @param statement what the governors signed
 * @param signers the governors that signed, as that epoch names them
 */
public record RecoveryNotice(Hash id, RecoveryStatement statement, List<Governor> signers) {
    /** Rejects null, and copies the list. */
    public RecoveryNotice {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(statement, "statement");
        signers = List.copyOf(signers);
    }

    /**
     * Creates the notice for a certificate that has been {@linkplain RecoveryCertificate#isValid verified} against these
     * governors.
     */
    public static RecoveryNotice of(Hash chainId, RecoveryCertificate certificate, Governance governance) {
        List<Governor> signers = governance.governors().stream()
                .filter(governor -> certificate.signatures().stream()
                        .anyMatch(signature -> signature.key().equals(governor.recoveryKey())))
                .toList();
        return new RecoveryNotice(certificate.statement().id(chainId), certificate.statement(), signers);
    }

    /** Describes this recovery in English, without a trailing full stop: id, block, time, signers and new validators. */
    public String describe() {
        List<Validator> validators = statement.config().validators().validators();
        return "recovery " + id + " after block " + statement.height() + ", dated "
                + Instant.ofEpochMilli(statement.timestamp()) + ", by which the governors of epoch "
                + (statement.config().epoch() - 1) + " "
                + listed(signers.stream().map(Governor::name).toList()) + " appoint the validators "
                + listed(validators.stream().map(Validator::name).toList());
    }

    private static String listed(List<String> names) {
        return names.stream().sorted().collect(Collectors.joining("\", \"", "(" + names.size() + ": \"", "\")"));
    }
}
