package org.tallystick.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.util.StringUtils;
import org.tallystick.crypto.KeyFileException;
import org.tallystick.model.LedgerException;
import org.tallystick.node.SettingException;
import org.tallystick.signers.DeviceException;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.TransportException;

/** Reports a node's startup failure with its reason and the property to change, instead of a stack trace. */
final class LedgerFailureAnalyzer extends AbstractFailureAnalyzer<LedgerException> {
    @Override
    protected FailureAnalysis analyze(Throwable root, LedgerException cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof SettingException) {
            String sentence = message.startsWith("tallystick.") ? message : StringUtils.capitalize(message);
            return new FailureAnalysis("The ledger's settings are wrong.", sentence + ".", cause);
        }
        String action = null;
        if (cause instanceof KeyFileException) {
            action = "Check tallystick.passphrase-file, tallystick.keys and tallystick.account.";
        } else if (cause instanceof DeviceException) {
            action = "Make the device available, or correct the key's address.";
        } else if (cause instanceof TransportException) {
            String property = message.contains("gateway") ? "tallystick.gateway.listen" : "tallystick.listen";
            action = "Stop what uses the port, or change " + property + ".";
        } else if (cause instanceof StorageException storage && storage.kind() == StorageException.Kind.LOST) {
            action =
                    "Mount the missing volume. Only if it is permanently lost, set tallystick.declare-loss to the code above.";
        } else if (cause instanceof StorageException) {
            action = "Check tallystick.directory and tallystick.genesis.";
        } else if (cause.getClass() != LedgerException.class) {
            return null; // not a failure to open (e.g. a reverted call), so let Spring show the stack trace
        } else if (message.contains("contract")) {
            action = "Do not change the fields of a released record, and raise the version of an edited contract."
                    + " With tallystick.development you can start an empty ledger instead:"
                    + " delete the ledger's directory and its SQL tables.";
        }
        return new FailureAnalysis("The ledger cannot be opened: " + message + ".", action, cause);
    }
}
