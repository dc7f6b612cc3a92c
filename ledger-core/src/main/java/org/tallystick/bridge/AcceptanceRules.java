package org.tallystick.bridge;

import static org.tallystick.bridge.ProofChecks.require;

import java.util.List;
import org.tallystick.bridge.BridgeContract.Accept;
import org.tallystick.bridge.BridgeContract.Acceptance;
import org.tallystick.bridge.BridgeContract.AlreadyAccepted;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.bridge.BridgeContract.ForeignContract;
import org.tallystick.bridge.BridgeContract.FormKey;
import org.tallystick.bridge.BridgeContract.HasForm;
import org.tallystick.bridge.BridgeContract.IsAccepted;
import org.tallystick.bridge.BridgeContract.ProofRejected;
import org.tallystick.bridge.BridgeContract.ProveSchema;
import org.tallystick.bridge.BridgeContract.SchemaKey;
import org.tallystick.bridge.BridgeContract.UnknownForm;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;

/**
 * Rules for accepting an event from another ledger. The expensive signature checks come last.
 *
 * @param schemas the height at which each was proven here
 * @param forms the name of the event that has each
 * @param acceptances the height at which each took place
 */
record AcceptanceRules(
        ClientTables tables,
        ClientRules clients,
        StateMap<SchemaKey, Long> schemas,
        StateMap<FormKey, String> forms,
        StateMap<Acceptance, Long> acceptances) {
    private static final int SCHEMA_BYTES_PER_UNIT = 2;
    private static final long UNITS_PER_PART = 20;

    void accept(Accept call, CallContext context) throws ContractRevert {
        Client client = tables.active(context, call.ledger());
        ForeignContract emitter = new ForeignContract(call.ledger(), client.registration(), call.contract());
        String name = forms.get(context, new FormKey(emitter, call.form()))
                .orElseThrow(() -> new ContractRevert(new UnknownForm(call.ledger(), call.contract())));
        Proof proof = ProofChecks.read(call.proof());
        Receipt receipt = onlyClaim(proof, Claim.Ended.class).receipt();
        ContractEvent expected = new ContractEvent(new ContractId(call.contract()), name, call.data());
        require(
                receipt.succeeded()
                        && call.index() >= 0
                        && call.index() < receipt.events().size()
                        && receipt.events().get(call.index()).equals(expected),
                Fault.OTHER_CLAIM);
        Acceptance acceptance =
                new Acceptance(context.sender(), client.chainId(), receipt.transactionId(), call.index());
        require(acceptances.get(context, acceptance).isEmpty(), new AlreadyAccepted());
        clients.follow(context, call.ledger(), client, proof);
        acceptances.put(context, acceptance, context.height());
    }

    /** A name keeps its meaning across contract versions, so any version's schema works for all events with that name. */
    void proveSchema(ProveSchema call, CallContext context) throws ContractRevert {
        Client client = tables.active(context, call.ledger());
        ForeignContract emitter = new ForeignContract(call.ledger(), client.registration(), call.contract());
        SchemaKey key = new SchemaKey(emitter, call.version());
        if (schemas.get(context, key).isPresent()) {
            return;
        }
        CanonicalWriter file = new CanonicalWriter(Proven.MAX_PROOF);
        call.parts().forEach(file::raw);
        Proof proof = ProofChecks.read(file.toBytes());
        Claim.Held held = onlyClaim(proof, Claim.Held.class);
        require(isSchemaOf(held, call) && held.value().isPresent(), Fault.OTHER_CLAIM);
        clients.follow(context, call.ledger(), client, proof);
        for (RecordType event : eventsOf(held.value().orElseThrow(), (SystemContext) context)) {
            forms.put(context, new FormKey(emitter, BridgeContract.formOf(event)), event.name());
        }
        schemas.put(context, key, context.height());
    }

    private static boolean isSchemaOf(Claim.Held held, ProveSchema call) {
        try {
            return held.space().equals(StateKeys.LEDGER)
                    && held.key().equals(StateKeys.schema(new ContractId(call.contract()), call.version()));
        } catch (IllegalArgumentException noIdOrVersion) {
            return false;
        }
    }

    /**
     * The source's validators control the schema text, so the call is charged for its full expansion, including the event
     * formats.
     */
    private static List<RecordType> eventsOf(Bytes schema, SystemContext context) throws ContractRevert {
        context.charge(schema.size() / SCHEMA_BYTES_PER_UNIT);
        try {
            return ContractSchema.parse(schema.toUtf8(), parts -> context.charge(UNITS_PER_PART * parts))
                    .events();
        } catch (MalformedException e) {
            throw new ContractRevert(new ProofRejected(Fault.UNREADABLE));
        }
    }

    /** Claims other than links would only disclose more of the other ledger, such as a transaction with its sender. */
    private static <C extends Claim> C onlyClaim(Proof proof, Class<C> kind) throws ContractRevert {
        require(
                proof.claims().size() == 1 + proof.links().size()
                        && kind.isInstance(proof.claims().get(0)),
                Fault.OTHER_CLAIM);
        return kind.cast(proof.claims().get(0));
    }

    boolean hasForm(HasForm query, StateReader state) {
        return tables.find(state, query.ledger())
                .map(client -> new ForeignContract(query.ledger(), client.registration(), query.contract()))
                .flatMap(emitter -> forms.get(state, new FormKey(emitter, query.form())))
                .isPresent();
    }

    boolean isAccepted(IsAccepted query, StateReader state) {
        return acceptances.get(state, query.acceptance()).isPresent();
    }
}
