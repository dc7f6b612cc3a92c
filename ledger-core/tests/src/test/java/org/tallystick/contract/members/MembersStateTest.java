package org.tallystick.contract.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Membership;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.MockSigner;

class MembersStateTest {
    private static final AccountId ACCOUNT = new AccountId(Hash.ZERO);

    private final MembersContract tables = new MembersContract();
    private final Map<Bytes, Bytes> rows = new TreeMap<>();
    private final StateReader state = key -> Optional.ofNullable(rows.get(key));

    private static PublicKey key(int number) {
        return MockSigner.numbered(number).publicKey();
    }

    private static Validator validator(String name, int number) {
        return new Validator(name, key(2 * number), new NodeId(key(2 * number + 1)));
    }

    private static LedgerConfig seats(String validator, String governor) {
        return Genesis.builder("towns", "solo", Instant.EPOCH)
                .validator(validator(validator, 0))
                .governance(new Governance(List.of(new Governor(governor, ACCOUNT, key(9))), 1, 1))
                .build()
                .config();
    }

    private void store(Directory directory) {
        rows.put(tables.directory.stateKey(), tables.directory.encode(directory));
    }

    @Test
    void theRemovalOfItsOrganisationCountsAsOneMoreOfAnAccount() {
        assertThat(MembersState.membership(state, ACCOUNT)).isEqualTo(new Membership(Optional.empty(), 0));

        rows.put(tables.removals.stateKey(ACCOUNT), tables.removals.encode(2L));
        rows.put(tables.accounts.stateKey(ACCOUNT), tables.accounts.encode(7L));
        rows.put(tables.names.stateKey(7L), tables.names.encode("delft"));
        assertThat(MembersState.membership(state, ACCOUNT)).isEqualTo(new Membership(Optional.of("delft"), 2));

        rows.remove(tables.names.stateKey(7L));
        rows.put(tables.names.stateKey(8L), tables.names.encode("delft"));
        assertThat(MembersState.membership(state, ACCOUNT)).isEqualTo(new Membership(Optional.empty(), 3));
    }

    @Test
    void onlyTheKeyOfAnAdmissionNamesAnAccount() {
        Bytes admission = tables.accounts.stateKey(ACCOUNT);

        assertThat(MembersState.accountOf(admission)).contains(ACCOUNT);
        assertThat(MembersState.accountOf(tables.removals.stateKey(ACCOUNT))).isEmpty();
        assertThat(MembersState.accountOf(admission.slice(0, Hash.SIZE))).isEmpty();
        assertThat(MembersState.accountOf(Bytes.EMPTY)).isEmpty();
    }

    /** The revert counts validators, so it must also come where only their power is lacking. */
    @ParameterizedTest
    @ValueSource(strings = {"1 1 1 1", "7 1 1 1", "6 1 1 1", "2 2 2 1 1", "5 5 1 1 1"})
    void forAnyAdmittedNodesItRevertsExactlyWhenTheyLackTheQuorumOfPower(String powers) {
        List<Long> each = Stream.of(powers.split(" ")).map(Long::valueOf).toList();
        ValidatorSet validators = new ValidatorSet(
                0,
                IntStream.range(0, each.size())
                        .mapToObj(i -> validator("town" + i, i))
                        .toList(),
                each);

        for (long subset = 0; subset < 1 << each.size(); subset++) {
            BitSet admitted = BitSet.valueOf(new long[] {subset});
            List<NodeId> nodes =
                    admitted.stream().mapToObj(i -> validators.get(i).node()).toList();
            store(new Directory(1, List.of(new Directory.Organisation("all", 0, nodes))));

            assertThat(catchThrowable(() -> MembersState.requireQuorum(state, validators)) instanceof ContractRevert)
                    .as("reverts with the nodes %s", admitted)
                    .isEqualTo(validators.powerOf(admitted::get) < validators.quorum());
        }
    }

    @Test
    void onlyANewSeatCanBeConfusedWithAMember() {
        store(Directory.EMPTY.admit("delft"));
        LedgerConfig before = seats("assen", "council");

        assertThat(MembersState.confusableMember(state, before, seats("Delft", "council")))
                .contains("delft");
        assertThat(MembersState.confusableMember(state, before, seats("assen", "Delft")))
                .contains("delft");
        assertThat(MembersState.confusableMember(state, before, seats("delft", "council")))
                .isEmpty();
        assertThat(MembersState.confusableMember(state, seats("Delft", "council"), seats("Delft", "board")))
                .isEmpty();
    }

    @Test
    void theLargestDirectoryFitsOneValueOfTheState() {
        List<NodeId> nodes = IntStream.range(0, Genesis.MAX_MEMBER_NODES)
                .mapToObj(i -> new NodeId(key(i)))
                .toList();
        List<Directory.Organisation> members = IntStream.range(0, 400)
                .mapToObj(i -> new Directory.Organisation("x".repeat(64), i, i == 0 ? nodes : List.of()))
                .toList();

        assertThat(tables.directory.encode(new Directory(400, members)).size())
                .isLessThanOrEqualTo(CallContext.MAX_VALUE);
    }
}
