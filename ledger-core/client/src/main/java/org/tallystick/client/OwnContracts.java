package org.tallystick.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.internal.client.remote.DiscoveredCodecs;
import org.tallystick.internal.client.remote.QueryReplay;
import org.tallystick.internal.client.remote.QueryReplay.VerifiedState;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.proof.VerificationResult.Verified;

/** Evaluates queries over verified state, with the client's own contract classes. Thread-safe. */
final class OwnContracts {
    private final DiscoveredCodecs codecs;
    private final AccountId reader;
    private final Map<RecordContract, RecordContract> loaded = new ConcurrentHashMap<>();

    OwnContracts(DiscoveredCodecs codecs, ClientSettings settings) {
        this.codecs = codecs;
        this.reader = settings.reader().map(ClientSettings.ReaderKeys::account).orElse(new AccountId(Hash.ZERO));
    }

    /** Runs a query on this thread. The first one of a contract also checks and loads its classes. */
    QueryReplay replay(Query<?> query, VerifiedState state) {
        return QueryReplay.of(query, reader, codecs, this::load, state);
    }

    private RecordContract load(RecordContract own) {
        return loaded.computeIfAbsent(own, unused -> {
            HostLibrary.ASM.require();
            return (RecordContract) LoadedCode.load(CodePackager.of(own));
        });
    }

    /** Whether a proof has all that a query of a log or store reads. Any other subject passes. */
    boolean isCovered(Subject subject, Verified verified) {
        if (!(subject instanceof Subject.AnswerTo answer)
                || !List.of(LogContract.ID, KeyValueContract.ID).contains(answer.contract())) {
            return true;
        }
        Optional<ContractCodec> codec = codecs.codec(answer.contract());
        VerifiedState state = VerifiedState.of(
                verified, verified.checkpoint().config().parameters().protocol());
        try {
            return codec.isEmpty()
                    || replay(codec.get().query(answer.query()), state)
                            .missingKeys()
                            .isEmpty();
        } catch (MalformedException readsNothing) {
            return true;
        }
    }
}
