package org.tallystick.contract.registry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.registry.RegistryContract.AlreadyReleased;
import org.tallystick.contract.registry.RegistryContract.CodeIncomplete;
import org.tallystick.contract.registry.RegistryContract.CodeNotUploaded;
import org.tallystick.contract.registry.RegistryContract.MalformedCode;
import org.tallystick.contract.registry.RegistryContract.PartKey;
import org.tallystick.contract.registry.RegistryContract.ReleasedCode;
import org.tallystick.contract.registry.RegistryContract.TooManyUploads;
import org.tallystick.contract.registry.RegistryContract.UnexpectedPart;
import org.tallystick.contract.registry.RegistryContract.Upload;
import org.tallystick.contract.registry.RegistryContract.UploadPart;
import org.tallystick.contract.registry.RegistryContract.Uploads;
import org.tallystick.contract.registry.RegistryContract.WrongHash;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.ContractCodeCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;

/**
 * Stores contract code in the registry's state. Uploads are keyed by governor, so no governor can corrupt another's upload. The
 * last part is accepted only if the complete code matches the declared hash. Once released, an upload is no longer under its
 * governor's control.
 *
 * @param uploads the unreleased uploads
 * @param parts the parts of all uploads, released or not
 * @param released the pending or active code, by hash
 */
record CodeTables(StateValue<Uploads> uploads, StateMap<PartKey, Bytes> parts, StateMap<Hash, ReleasedCode> released) {
    private static final int MAX_UPLOADS_PER_GOVERNOR = 8;
    private static final int MAX_BYTES_PER_GOVERNOR = 4 * ContractCode.MAX_BYTES;

    /** Reachable only through uploads left behind by former governors. */
    private static final int MAX_UPLOADS = MAX_UPLOADS_PER_GOVERNOR * Governance.MAX_GOVERNORS;

    List<Upload> unreleased(StateReader state) {
        return uploads.get(state).map(Uploads::all).orElse(List.of());
    }

    private Optional<Upload> find(StateReader state, AccountId uploader, Hash code) {
        return unreleased(state).stream()
                .filter(upload ->
                        upload.uploader().equals(uploader) && upload.code().equals(code))
                .findFirst();
    }

    /** Appends a part to the sender's upload. The first part starts a new upload. */
    void append(UploadPart part, CallContext context) throws ContractRevert {
        if (released.get(context, part.code()).isPresent()) {
            throw new ContractRevert(new AlreadyReleased(part.code()));
        }
        List<Upload> all = new ArrayList<>(unreleased(context));
        Upload before = find(context, context.sender(), part.code())
                .orElse(new Upload(context.sender(), part.code(), part.size(), 0, 0));
        if (part.size() != before.size() || part.offset() != before.received()) {
            throw new ContractRevert(new UnexpectedPart(before.received(), before.size()));
        }
        if (!all.remove(before) && !hasCapacity(all, before)) {
            throw new ContractRevert(new TooManyUploads());
        }
        Upload after = before.with(part.bytes());
        parts.put(context, before.key(before.parts()), part.bytes());
        if (after.isComplete()) {
            requireCode(join(context, after).orElseThrow(), part.code());
        }
        all.add(after);
        uploads.set(context, new Uploads(all));
    }

    private static boolean hasCapacity(List<Upload> all, Upload added) {
        List<Upload> own = all.stream()
                .filter(upload -> upload.uploader().equals(added.uploader()))
                .toList();
        int reserved = own.stream().mapToInt(Upload::size).sum();
        return all.size() < MAX_UPLOADS
                && own.size() < MAX_UPLOADS_PER_GOVERNOR
                && reserved + added.size() <= MAX_BYTES_PER_GOVERNOR;
    }

    private static ContractCode requireCode(Bytes encoded, Hash stated) throws ContractRevert {
        Hash found = Sha256.hash(encoded);
        if (!found.equals(stated)) {
            throw new ContractRevert(new WrongHash(stated, found));
        }
        try {
            return ContractCodeCodec.decode(encoded);
        } catch (MalformedException e) {
            throw new ContractRevert(new MalformedCode(stated));
        }
    }

    /** Concatenates the parts. Empty if one is missing, which can happen only to a reader outside block execution. */
    private Optional<Bytes> join(StateReader state, Upload upload) {
        CanonicalWriter whole = new CanonicalWriter(upload.size());
        for (int index = 0; index < upload.parts(); index++) {
            Optional<Bytes> part = parts.get(state, upload.key(index));
            if (part.isEmpty()) {
                return Optional.empty();
            }
            whole.raw(part.get());
        }
        return Optional.of(whole.toBytes());
    }

    /** Removes an unreleased upload. */
    void remove(AccountId uploader, Hash code, CallContext context) throws ContractRevert {
        Upload upload = find(context, uploader, code).orElseThrow(() -> new ContractRevert(new CodeNotUploaded(code)));
        unlist(upload, context);
        upload.keys().forEach(key -> parts.remove(context, key));
    }

    private void unlist(Upload upload, CallContext context) {
        List<Upload> others = new ArrayList<>(unreleased(context));
        others.remove(upload);
        if (others.isEmpty()) {
            context.delete(uploads.stateKey());
        } else {
            uploads.set(context, new Uploads(others));
        }
    }

    /**
     * Consumes a completed upload for a release, preferring the proposer's if there are several.
     *
     * @param approvers the governors that approved the release, the proposer first
     */
    ContractCode take(Hash code, Hash proposal, List<AccountId> approvers, CallContext context) throws ContractRevert {
        Upload upload = unreleased(context).stream()
                .filter(candidate -> candidate.code().equals(code))
                .max(Comparator.comparing(Upload::isComplete)
                        .thenComparing(candidate -> approvers.indexOf(candidate.uploader()) == 0))
                .orElseThrow(() -> new ContractRevert(new CodeNotUploaded(code)));
        if (!upload.isComplete()) {
            throw new ContractRevert(new CodeIncomplete(code, upload.received(), upload.size()));
        }
        unlist(upload, context);
        released.put(context, code, new ReleasedCode(upload, proposal, approvers));
        return requireCode(join(context, upload).orElseThrow(), code);
    }

    /** Adds a governor to the approvers of code, unless the code has been cancelled or replaced. */
    void addApprover(Hash code, AccountId governor, CallContext context) {
        released.get(context, code)
                .filter(found -> !found.approvers().contains(governor))
                .ifPresent(found -> {
                    List<AccountId> approvers = new ArrayList<>(found.approvers());
                    approvers.add(governor);
                    released.put(context, code, new ReleasedCode(found.upload(), found.proposal(), approvers));
                });
    }

    /** Reads released or fully uploaded code by hash. Never returns mismatching bytes, even if the state changes concurrently. */
    Optional<ContractCode> read(StateReader state, Hash code) {
        Optional<Bytes> encoded = released.get(state, code)
                .map(ReleasedCode::upload)
                .or(() -> unreleased(state).stream()
                        .filter(upload -> upload.code().equals(code) && upload.isComplete())
                        .findFirst())
                .flatMap(upload -> join(state, upload));
        try {
            return encoded.isEmpty() ? Optional.empty() : Optional.of(requireCode(encoded.get(), code));
        } catch (ContractRevert changedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Returns the state keys of released code; empty for genesis code. */
    List<Bytes> stateKeys(StateReader state, Hash code) {
        List<Bytes> keys = new ArrayList<>();
        released.get(state, code).ifPresent(found -> {
            keys.add(released.stateKey(code));
            found.upload().keys().forEach(key -> keys.add(parts.stateKey(key)));
        });
        return keys;
    }
}
