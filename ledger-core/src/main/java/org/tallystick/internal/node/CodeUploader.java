package org.tallystick.internal.node;

import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryContract.RemoveUpload;
import org.tallystick.contract.registry.RegistryContract.Upload;
import org.tallystick.contract.registry.RegistryContract.UploadPart;
import org.tallystick.contract.registry.RegistryContract.UploadsOf;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/** Uploads code to the registry part by part, resuming an earlier upload by the same governor. */
final class CodeUploader {
    private final Ledger ledger;
    private final AccountClient governor;
    private final Bytes encoded;
    private final Hash hash;

    CodeUploader(Ledger ledger, AccountClient governor, ContractCode code) {
        this.ledger = ledger;
        this.governor = governor;
        this.encoded = code.encode();
        this.hash = code.hash();
    }

    CompletableFuture<Void> upload() {
        return ledger.query(new UploadsOf(governor.id()))
                .thenCompose(uploads -> uploads.stream()
                        .filter(upload -> upload.code().equals(hash))
                        .findFirst()
                        .map(this::resume)
                        .orElseGet(() -> sendFrom(0)));
    }

    /** The existing parts may differ from this code, which is detected only at the last part. */
    private CompletableFuture<Void> resume(Upload existing) {
        if (existing.size() != encoded.size()) {
            return restart();
        }
        return sendFrom(existing.received())
                .exceptionallyCompose(error -> isWrongHash(error) ? restart() : CompletableFuture.failedFuture(error));
    }

    private static boolean isWrongHash(Throwable error) {
        return error.getCause() instanceof RevertedException reverted
                && reverted.reason().orElse(null) instanceof RegistryContract.WrongHash;
    }

    private CompletableFuture<Void> restart() {
        return send(new RemoveUpload(governor.id(), hash)).thenCompose(removed -> sendFrom(0));
    }

    private CompletableFuture<Void> sendFrom(int offset) {
        if (offset == encoded.size()) {
            return CompletableFuture.completedFuture(null);
        }
        int maxPartBytes = UploadPart.maxBytesFor(ledger.config().parameters());
        int length = Math.min(maxPartBytes, encoded.size() - offset);
        return send(new UploadPart(hash, encoded.size(), offset, encoded.slice(offset, length)))
                .thenCompose(sent -> sendFrom(offset + length));
    }

    private CompletableFuture<Void> send(Call<Void> call) {
        return governor.call(call).thenApply(CallResult::value);
    }
}
