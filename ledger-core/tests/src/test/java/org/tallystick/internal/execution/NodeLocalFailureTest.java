package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.RawContract;

/** A node-local failure never becomes the outcome of a call, which must be the same on all nodes. */
class NodeLocalFailureTest {
    private static final ContractId READER = new ContractId("reader");

    private final StorageException corruption =
            new StorageException(StorageException.Kind.CORRUPT, "the disk is damaged");

    /** Reads that fail on this node. */
    private enum Question {
        VALUE,
        HASH,
        SIGNATURE
    }

    /** Returns a contract that performs the read, and optionally swallows its exception. */
    private static Contract<?> reader(Question question, boolean forgiving) {
        return new RawContract(READER, (call, context) -> {
            try {
                switch (question) {
                    case VALUE -> context.get(Bytes.utf8("k"));
                    case HASH -> context.blockHash(context.height() - 2);
                    case SIGNATURE -> context.verify(MockSigner.numbered(1).publicKey(), Bytes.EMPTY, Bytes.EMPTY);
                }
            } catch (StorageException e) {
                if (!forgiving) {
                    throw e;
                }
            }
            return Bytes.EMPTY;
        });
    }

    @Test
    void whatCannotBeToldStopsTheNodeWhateverTheContractMakesOfIt() {
        for (Question question : Question.values()) {
            for (boolean forgiving : new boolean[] {false, true}) {
                Execution execution = execution(reader(question, forgiving), true);
                assertThatThrownBy(() -> execution.add(ExecutionFixture.call(1, READER)))
                        .isSameAs(corruption);
                assertThat(execution.size()).isZero();
            }
        }
    }

    @Test
    void whatCanBeToldDoesNot() {
        for (Question question : Question.values()) {
            Execution execution = execution(reader(question, true), false);
            assertThat(execution.add(ExecutionFixture.call(1, READER))).isEmpty();
            assertThat(execution.finish().receipts().receipts().get(0).outcome())
                    .isInstanceOf(Outcome.Succeeded.class);
        }
    }

    @Test
    void aCallThatRunsOutOfMemoryHasNoReceiptEvenIfTheJdkWrapsTheError() {
        Contract<?> contract = new RawContract(READER, (call, context) -> {
            throw new IllegalArgumentException("Self-suppression not permitted", new OutOfMemoryError());
        });
        Execution execution = execution(contract, false);

        assertThatThrownBy(() -> execution.add(ExecutionFixture.call(1, READER)))
                .hasCauseInstanceOf(OutOfMemoryError.class);
        assertThat(execution.size()).isZero();
    }

    private Execution execution(Contract<?> contract, boolean damaged) {
        StateReads store = key -> {
            if (damaged && key.key().space().equals(READER.name())) {
                throw corruption;
            }
            return null;
        };
        LongFunction<Hash> hashes = height -> {
            if (damaged) {
                throw corruption;
            }
            return Hash.ZERO;
        };
        SignatureVerifier verifier = (key, message, signature) -> {
            if (damaged) {
                throw corruption;
            }
            return true;
        };
        return ExecutionFixture.execution(contract, Parameters.DEFAULT, store, hashes, verifier);
    }
}
