package org.tallystick.contract.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.NativeHarness;

/** A table lists what a sorted map would, after any puts and removals. */
@Tag("slow")
class StateMapTest {
    private static final List<String> OWNERS = List.of("", "a", "ab", "b", "bé");

    private final ContractTestHarness harness = NativeHarness.of(new Notes());
    private final AccountId sender = harness.account("sender");
    private final Map<String, Map<Integer, Long>> model = new TreeMap<>();

    @Test
    void listsAreThoseOfASortedMap() throws Exception {
        Random random = new Random(5);
        OWNERS.forEach(owner -> model.put(owner, new TreeMap<>()));
        for (int i = 0; i < 3_000; i++) {
            boolean grows = i / 1_000 % 2 == 0;
            String owner = OWNERS.get(random.nextInt(OWNERS.size()));
            int number = random.nextInt(200) - 100;
            if (random.nextInt(10) < (grows ? 8 : 2)) {
                harness.call(sender, new Notes.Put(new Notes.Key(owner, number), i));
                model.get(owner).put(number, (long) i);
            } else {
                harness.call(sender, new Notes.Remove(new Notes.Key(owner, number)));
                model.get(owner).remove(number);
            }
            if (i % 50 == 0) {
                check(random);
            }
        }
        for (Notes.Key key : all().stream().map(StateMap.Entry::key).toList()) {
            harness.call(sender, new Notes.Remove(key));
        }
        assertThat(harness.query(new Notes.Some(Optional.empty(), 10))).isEmpty();
        assertThat(harness.state()).as("what is left of the index: a number").hasSize(1);
    }

    private List<StateMap.Entry<Notes.Key, Long>> all() {
        List<StateMap.Entry<Notes.Key, Long>> all = new ArrayList<>();
        model.forEach((owner, notes) ->
                notes.forEach((number, value) -> all.add(new StateMap.Entry<>(new Notes.Key(owner, number), value))));
        return all;
    }

    private void check(Random random) throws Exception {
        List<StateMap.Entry<Notes.Key, Long>> all = all();
        assertThat(harness.query(new Notes.Some(Optional.empty(), StateMap.MAX_LIST)))
                .isEqualTo(all);
        if (!all.isEmpty()) {
            int at = random.nextInt(all.size());
            List<StateMap.Entry<Notes.Key, Long>> next = all.subList(at + 1, Math.min(all.size(), at + 8));
            assertThat(harness.query(new Notes.Some(Optional.of(all.get(at).key()), 7)))
                    .isEqualTo(next);
        }
        for (String owner : OWNERS) {
            List<StateMap.Entry<Notes.Key, Long>> own = all.stream()
                    .filter(entry -> entry.key().owner().equals(owner))
                    .toList();
            assertThat(harness.query(new Notes.Of(owner))).isEqualTo(own);
            assertThat(harness.query(new Notes.Last(owner)))
                    .isEqualTo(
                            own.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(own.get(own.size() - 1).key()));
        }
    }
}
