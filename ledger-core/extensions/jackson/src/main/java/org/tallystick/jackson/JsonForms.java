package org.tallystick.jackson;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.CallResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordBinder;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.proof.KeyValueProof;
import org.tallystick.proof.LogEntryProof;
import org.tallystick.proof.Proof;

/**
 * Converts the ledger's types to and from plain values: maps, lists, strings, numbers, booleans and null. The forms are those of
 * {@link RecordBinder}; each module only moves plain values through its version of Jackson. Immutable.
 */
final class JsonForms {
    static final String INEXACT_NUMBER =
            "write a fraction or a very large number as a string, such as \"12.5\", so that it stays exact";
    static final String DUPLICATE_MEMBER = "an object has a member twice";

    /** In a contract's record, ids of contracts and nodes are records like any other. */
    private final RecordBinder ofContracts = RecordBinder.ofContracts()
            .keepingUnknown()
            .writing(Attachment.class, this::plainDeposit)
            .parsing(ContractId.class, text -> ValueJson.parse(ContractId.class, text))
            .parsing(NodeId.class, text -> ValueJson.parse(NodeId.class, text))
            .parsing(Proof.class, JsonForms::parseProof)
            .writing(Proof.class, proof -> proof.toBytes().toHex())
            .writing(KeyValueProof.class, this::plainProof)
            .writing(LogEntryProof.class, this::plainProof);

    private final RecordBinder ofApi = ofContracts
            .writing(ContractId.class, ValueJson::scalar)
            .writing(NodeId.class, ValueJson::scalar)
            .writing(Event.class, ofContracts::toPlain)
            .writing(Call.class, ofContracts::toPlain);

    private final LedgerTypes types;
    private final Map<Class<?>, ContractCodec> codecs = new HashMap<>();

    private record KeyValueProofDocument(String store, String key, Proof proof) {}

    private record LogEntryProofDocument(String log, long index, Proof proof) {}

    /** A type whose arguments Jackson has resolved. */
    private record Generic(Class<?> raw, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return raw;
        }

        @Override
        public Type getOwnerType() {
            return raw.getDeclaringClass();
        }
    }

    JsonForms(Contract<?>... contracts) {
        Set<Class<?>> declared = new HashSet<>();
        for (Contract<?> contract : contracts) {
            contract.asRecords().ifPresent(records -> {
                ContractCodec codec = records.codec();
                declared.addAll(codec.recordClasses());
                codec.types().forEach(type -> codecs.put(type, codec));
            });
        }
        types = new LedgerTypes(Set.copyOf(declared));
    }

    static Type typeOf(Class<?> raw, List<Type> arguments) {
        return arguments.isEmpty() ? raw : new Generic(raw, arguments);
    }

    /** Jackson ignores a module with the id of another, and one found as a service would otherwise displace a configured one. */
    String moduleId() {
        return "tallystick" + (codecs.isEmpty() ? "" : "-" + Integer.toHexString(types.hashCode()));
    }

    boolean writes(Class<?> type) {
        return types.contains(type);
    }

    boolean reads(Class<?> type) {
        return !LedgerTypes.WRITE_ONLY.contains(type) && types.contains(type);
    }

    /** Returns a plain value. A record of the API can contain other objects, such as a {@code double}, which are left in place. */
    Object toPlain(Object value) {
        if (value instanceof CallResult<?> result) {
            return toPlain(result.outcome());
        } else if (value instanceof CallOutcome<?> call) {
            return ofContracts.toPlain(CallDocument.of(call));
        }
        return (LedgerTypes.isOfApi(value.getClass()) ? ofApi : ofContracts).toPlain(value);
    }

    /** Only the on-chain part: writing an attachment that is not deposited yet fails, and reveals no personal data. */
    private Object plainDeposit(Attachment<?> attachment) {
        return Map.of("deposit", ofContracts.toPlain(attachment.deposit()));
    }

    private Object plainProof(KeyValueProof proof) {
        return ofContracts.toPlain(new KeyValueProofDocument(proof.store(), proof.key(), proof.proof()));
    }

    private Object plainProof(LogEntryProof proof) {
        return ofContracts.toPlain(new LogEntryProofDocument(proof.log(), proof.index(), proof.proof()));
    }

    private Object proofFromPlain(Type type, Object plain) throws MalformedException {
        try {
            if (type == KeyValueProof.class) {
                var document = (KeyValueProofDocument) ofApi.fromPlain(KeyValueProofDocument.class, plain);
                return KeyValueProof.of(document.store(), document.key(), document.proof());
            }
            var document = (LogEntryProofDocument) ofApi.fromPlain(LogEntryProofDocument.class, plain);
            return LogEntryProof.of(document.log(), document.index(), document.proof());
        } catch (LedgerException | IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    /** Reads a value, and checks that a call or query of a known contract can be encoded. */
    Object fromPlain(Type type, Object plain) throws MalformedException {
        if (type == KeyValueProof.class || type == LogEntryProof.class) {
            return proofFromPlain(type, plain);
        }
        Object value = ofApi.fromPlain(type, plain);
        ContractCodec codec = codecs.get(value.getClass());
        try {
            if (codec != null
                    && value instanceof Call<?> call
                    && codec.attachments(call).isEmpty()) {
                codec.encode(call);
            } else if (codec != null && value instanceof Query<?> query) {
                codec.encode(query);
            }
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
        return value;
    }

    private static Proof parseProof(String hex) {
        try {
            return Proof.read(Bytes.fromHex(hex));
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
