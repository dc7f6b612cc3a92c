package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract.ProveSchema;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.merkle.KeyProofs;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;
import org.tallystick.model.Validator;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.testkit.MockSigner;

/** A source's validators can prove any schema. A short one can expand enormously, since its types reference one another. */
class HostileSchemaTest extends BridgeFixture {
    private static final ContractId BOMB = new ContractId("bomb");

    @Test
    void aLongUnitIsPaidForWhereverItIsUsed() throws Exception {
        RecordType leaf = record("Leaf", 1, FieldType.Basic.HASH, Optional.of("x".repeat(50_000)));
        ProveSchema call = proven(record("Root", 32, record("Branch", 32, leaf)));

        assertThatThrownBy(() -> harness.call(relay, call)).hasMessageContaining("RESOURCE");
    }

    @Test
    void aTypeIsPaidForWhereverItIsUsed() throws Exception {
        RecordType leaf = record("Leaf", 20, FieldType.Basic.HASH);

        harness.call(relay, proven(record("Root", 20, record("Branch", 20, leaf))));

        assertThat(harness.receipt().resourcesUsed()).isGreaterThan(20 * 8_000);
    }

    private static RecordType record(String name, int fields, FieldType type) {
        return record(name, fields, type, Optional.empty());
    }

    private static RecordType record(String name, int fields, FieldType type, Optional<String> unit) {
        return new RecordType(
                name,
                IntStream.range(0, fields)
                        .mapToObj(number -> new RecordType.Field("f" + number, type, false, unit))
                        .toList());
    }

    /** Has Delft's validators sign a block whose whole state is a schema with an event. */
    private ProveSchema proven(RecordType event) throws Exception {
        Bytes key = StateKeys.schema(BOMB, 1);
        Bytes schema = Bytes.utf8(new ContractSchema(
                        BOMB, 1, List.of(), List.of(), List.of(event), List.of(), List.of(), List.of(), new TreeMap<>())
                .toJson());
        delft.register(); // the client may be at an earlier forged block
        delft.addBlock();
        Proof real = Proof.read(delft.proveLastBlock(0));
        BlockHeader header =
                withState(real.attested(), KeyProofs.leaf(StateKeys.hash(StateKeys.LEDGER, key), Sha256.hash(schema)));
        CanonicalWriter certificate = new CanonicalWriter(256);
        for (Validator signer : delft.checkpoint().config().validators().validators()) {
            certificate.raw(
                    MockSigner.of(signer.key()).sign(HeaderCodec.hash(header).toArray()));
        }
        Claim held = new Claim.Held(
                StateKeys.LEDGER, key, Optional.of(schema), new KeyProof(new KeyProof.Found(), List.of()));
        Proof proof = new Proof(
                List.of(),
                header,
                certificate.toBytes(),
                Optional.empty(),
                List.of(held, real.links().get(0)));
        return ProveSchema.of("delft", BOMB, 1, proof.toBytes());
    }

    private static BlockHeader withState(BlockHeader header, Hash stateRoot) {
        return new BlockHeader(
                header.chainId(),
                header.height(),
                header.parent(),
                header.timestamp(),
                header.proposer(),
                header.transactionCount(),
                header.transactionRoot(),
                header.receiptRoot(),
                stateRoot,
                header.historyRoot(),
                header.configHash(),
                header.nextConfigHash(),
                header.engineFields());
    }
}
