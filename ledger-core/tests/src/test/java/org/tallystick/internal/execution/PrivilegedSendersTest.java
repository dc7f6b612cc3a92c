package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;

class PrivilegedSendersTest {
    /** Far less than the decoding of any of the lists takes. */
    private static final long MAX_BYTES_TO_TURN_AWAY = 16 << 10;

    @Test
    void theResultFollowsTheQueriedStateInAnyOrder() {
        LedgerConfig first = Genesis.builder("weighted", "bft", Instant.EPOCH)
                .validator(validator(0), 5)
                .validator(validator(1), 3)
                .governance(new Governance(List.of(new Governor("chair", account(50), key(51))), 1, 1))
                .build()
                .config();
        LedgerConfig next = first.next(List.of(validator(1), validator(2)), List.of(3L, 2L));
        Map<Bytes, Bytes> before = GovernanceState.of(first);
        Map<Bytes, Bytes> after = GovernanceState.of(first, new ScheduledChange(10, next));
        PrivilegedSenders senders = new PrivilegedSenders();

        assertThat(validatorsIn(senders, before)).containsExactly(0, 1);
        assertThat(validatorsIn(senders, after)).containsExactly(1, 2);
        assertThat(validatorsIn(senders, before)).containsExactly(0, 1);
        assertThat(validatorsIn(senders, Map.of())).isEmpty();
    }

    private static List<Integer> validatorsIn(PrivilegedSenders senders, Map<Bytes, Bytes> rows) {
        StateReads state = key -> rows.get(key.key().key());
        return IntStream.range(0, 4)
                .filter(number -> senders.isValidator(account(number), state))
                .boxed()
                .toList();
    }

    @Test
    void anUnprivilegedSenderMakesANodeDecodeNoList() {
        Map<HashedKey, Optional<Bytes>> rows = GenesisState.changes(largestClosedNetwork());
        StateReads state = key -> rows.getOrDefault(key, Optional.empty()).orElse(null);
        AccountValidator rules = new AccountValidator(() -> Parameters.DEFAULT, true);
        ContractSet contracts = ContractSet.of(List.of(new GovernanceContract()), new MockVerifier());
        PayerResolver payers = new PayerResolver(() -> contracts, true);
        MockSigner unprivileged = MockSigner.numbered(9_999);

        for (ContractId contract : List.of(RegistryContract.ID, GovernanceContract.ID, AttachmentsContract.ID)) {
            for (String call : List.of("Announce\0", "UploadPart\0")) {
                Transaction body = Transaction.builder(Hash.ZERO, account(9_999))
                        .laneAndSequence(0, 0)
                        .validUntil(Instant.EPOCH)
                        .call(contract, Bytes.utf8(call))
                        .build();
                SignedTransaction signed = TransactionCodec.sign(body, List.of(unprivileged));
                for (int round = 0; round < 2; round++) { // the second links the code that finds a list unchanged
                    assertThat(rules.checkSender(signed, state)).isPresent();
                    assertThat(payers.of(body, state, 0).isReserved()).isFalse();
                }

                long before = allocatedBytes();
                rules.checkSender(signed, state);
                payers.of(body, state, 0);
                assertThat(allocatedBytes() - before)
                        .as("%s of %s", call, contract)
                        .isLessThan(MAX_BYTES_TO_TURN_AWAY);
            }
        }
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    private static Genesis largestClosedNetwork() {
        List<Governor> governors = IntStream.range(0, Governance.MAX_GOVERNORS)
                .mapToObj(number -> new Governor("g" + number, account(2_000 + number), key(3_000 + number)))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        Genesis.Builder genesis = Genesis.builder("large", "bft", Instant.EPOCH)
                .closedNetwork()
                .governance(new Governance(governors, 40, 40));
        IntStream.range(0, 200).forEach(number -> genesis.validator(validator(number)));
        return genesis.build();
    }

    private static Validator validator(int number) {
        return new Validator("v" + number, key(number), new NodeId(key(1_000 + number)));
    }

    private static AccountId account(int number) {
        return AccountCodec.idOf(key(number));
    }

    private static PublicKey key(int number) {
        return MockSigner.numbered(number).publicKey();
    }
}
