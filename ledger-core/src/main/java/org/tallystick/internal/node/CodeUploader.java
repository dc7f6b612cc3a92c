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

/** Sends code to the registry, one part after the other, from where an earlier attempt of the same governor has ended. */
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

    /** The parts that are there may be other bytes than these; that shows only with the last one. */
    private CompletableFuture<Void> resume(Upload begun) {
        if (begun.size() != encoded.size()) {
            return beginAgain();
        }
        return sendFrom(begun.received())
                .exceptionallyCompose(
                        fault -> isWrongHash(fault) ? beginAgain() : CompletableFuture.failedFuture(fault));
    }

    private static boolean isWrongHash(Throwable fault) {
        return fault.getCause() instanceof RevertedException reverted
                && reverted.reason().orElse(null) instanceof RegistryContract.WrongHash;
    }

    private CompletableFuture<Void> beginAgain() {
        return send(new RemoveUpload(governor.id(), hash)).thenCompose(removed -> sendFrom(0));
    }

    private CompletableFuture<Void> sendFrom(int offset) {
        if (offset == encoded.size()) {
            return CompletableFuture.completedFuture(null);
        }
        int room = UploadPart.roomIn(ledger.config().parameters());
        int length = Math.min(room, encoded.size() - offset);
        return send(new UploadPart(hash, encoded.size(), offset, encoded.slice(offset, length)))
                .thenCompose(sent -> sendFrom(offset + length));
    }

    private CompletableFuture<Void> send(Call<Void> call) {
        return governor.call(call).thenApply(CallResult::resultOrThrow);
    }
}
