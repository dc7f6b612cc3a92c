package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Added;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Personal;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Statement;
import org.tallystick.internal.common.contract.DueQuery;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Version 2 of a contract adds a field to records that version 1 has stored, emitted and had signed. */
@SuppressWarnings("SameNameButDifferent") // each version has its own class for a record
class AddedFieldsTest {
    static final class First extends RecordContract {
        record Item(String name, Optional<Long> price) {}

        record Offer(long number, Instant validUntil, Optional<AccountId> submitter, Item item) implements Statement {}

        record Put(Item item, long id) implements Call<Void> {}

        record Accept(Signed<Offer> offer) implements Call<Item> {}

        record All() implements Query<List<Item>> {}

        record Stored(List<Item> items, long id) implements Event {}

        final StateMap<Long, Item> items = table("items", Long.class, Item.class);

        First() {
            super("shop", 1);
            voidCall(Put.class, (put, context) -> {
                items.put(context, put.id(), put.item());
                context.emit(new Stored(List.of(put.item()), put.id()));
            });
            call(
                    Accept.class,
                    (accept, context) -> context.accept(accept.offer()).item());
            query(All.class, (all, state) -> List.of());
        }
    }

    static final class Second extends RecordContract {
        record Item(
                String name, Optional<Long> price, @Added Optional<String> colour) {}

        record Offer(long number, Instant validUntil, Optional<AccountId> submitter, Item item) implements Statement {}

        record Put(Item item, long id) implements Call<Void> {}

        record Accept(Signed<Offer> offer) implements Call<Item> {}

        record All(@Added Optional<String> colour) implements Query<List<Item>> {}

        record Due(Instant now, @Added Optional<Long> page) implements Query<List<Put>> {}

        record Stored(List<Item> items, long id) implements Event {}

        final StateMap<Long, Item> items = table("items", Long.class, Item.class);
        final StateMap.Index<Long, Item> byColour = index(items, "value.colour");

        Second() {
            super("shop", 2);
            voidCall(Put.class, (put, context) -> {
                items.put(context, put.id(), put.item());
                context.emit(new Stored(List.of(put.item()), put.id()));
            });
            call(
                    Accept.class,
                    (accept, context) -> context.accept(accept.offer()).item());
            query(Due.class, (due, state) -> List.of());
            query(All.class, (all, state) -> {
                List<StateMap.Entry<Long, Item>> found = all.colour().isEmpty()
                        ? items.entries(state).first(10)
                        : byColour.entries(state).under(all.colour().get()).first(10);
                return found.stream().map(StateMap.Entry::value).toList();
            });
        }
    }

    /** Forgets the annotation. */
    static final class Unmarked extends RecordContract {
        record Item(String name, Optional<Long> price, Optional<String> colour) {}

        Unmarked() {
            super("shop", 2);
            table("items", Long.class, Item.class);
        }
    }

    static final class FirstFiles {
        @Personal("files")
        record Letter(String text) {}
    }

    static final class SecondFiles {
        @Personal("files")
        record Letter(String text, @Added Optional<String> sender) {}
    }

    private static final First.Item OLD_PEN = new First.Item("pen", Optional.empty());
    private static final Second.Item PEN = new Second.Item("pen", Optional.empty(), Optional.empty());
    private static final Second.Item RED_PEN = new Second.Item("pen", Optional.empty(), Optional.of("red"));

    private final ContractCodec oldClient = new First().codec();
    private final ContractCodec newClient = new Second().codec();
    private final ContractTestHarness harness = new ContractTestHarness(new First());
    private final AccountId alice = harness.account("alice");

    @Test
    void oldRowsAndEventsReadAsEmptyAndKeepTheirBytes() throws Exception {
        harness.call(alice, new First.Put(OLD_PEN, 1));
        ContractEvent oldEvent = harness.receipt().events().get(0);
        Bytes key = new First().items.stateKey(1L);
        Bytes oldRow = harness.state().get(key);

        harness.upgrade(new Second());
        harness.call(alice, new Second.Put(RED_PEN, 2));

        assertThat(harness.query(new Second.All(Optional.empty()))).containsExactly(PEN, RED_PEN);
        assertThat(harness.query(new Second.All(Optional.of("red")))).containsExactly(RED_PEN);
        assertThat(newClient.event(oldEvent)).isEqualTo(new Second.Stored(List.of(PEN), 1));
        harness.call(alice, new Second.Put(PEN, 1));
        assertThat(harness.state().get(key)).isEqualTo(oldRow).isNotNull();
        assertThat(harness.receipt().events()).containsExactly(oldEvent);
    }

    @Test
    void anOldClientGetsTheRightValueOrAClearError() throws Exception {
        First.All all = new First.All();
        harness.upgrade(new Second());

        harness.call(alice, oldClient.encode(new First.Put(OLD_PEN, 1)));
        assertThat(oldClient.decodeResult(all, harness.query(oldClient.encode(all))))
                .containsExactly(OLD_PEN);

        harness.call(alice, new Second.Put(RED_PEN, 2));
        ContractEvent event = harness.receipt().events().get(0);
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> oldClient.decodeResult(all, harness.query(oldClient.encode(all))))
                .withMessageContaining("has an added field that this version of the contract does not have");
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> oldClient.event(event));
    }

    @Test
    void aSignatureStaysValidAndCoversTheAddedField() throws Exception {
        Instant until = harness.now().plusSeconds(60);
        Signed<First.Offer> old = harness.sign(alice, new First.Offer(1, until, Optional.empty(), OLD_PEN));
        harness.upgrade(new Second());
        Second.Offer red = new Second.Offer(1, until, Optional.empty(), RED_PEN);
        Signed<Second.Offer> forged = new Signed<>(old.ledger(), old.contract(), red, alice, old.signatures());

        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(alice, new Second.Accept(forged)))
                .satisfies(revert -> assertThat(revert.reason().toString()).contains("WRONG_SIGNATURE"));
        harness.call(alice, oldClient.encode(new First.Accept(old)));
        Signed<Second.Offer> recent = harness.sign(alice, new Second.Offer(2, until, Optional.empty(), RED_PEN));
        assertThat(harness.call(alice, new Second.Accept(recent))).isEqualTo(RED_PEN);
    }

    @Test
    void theHarnessSaysWhatToWrite() {
        assertThatThrownBy(() -> harness.upgrade(new Unmarked()))
                .hasMessageContaining("write @Added before the type of colour");
    }

    @Test
    void aKeeperStillFindsAQueryThatHasGainedAField() {
        DueQuery due = DueQuery.of(new SchemaDecoder(newClient.schema())).orElseThrow();

        assertThat(due.request(Instant.EPOCH))
                .isEqualTo(newClient.encode(new Second.Due(Instant.EPOCH, Optional.empty())));
    }

    @Test
    void aPersonalRecordGainsAFieldToo() throws Exception {
        PersonalCodec first = PersonalCodec.of(FirstFiles.Letter.class);
        PersonalCodec second = PersonalCodec.of(SecondFiles.Letter.class);
        FirstFiles.Letter old = new FirstFiles.Letter("Hello");
        SecondFiles.Letter unsigned = new SecondFiles.Letter("Hello", Optional.empty());

        assertThat(second.value(first.parts(old))).isEqualTo(unsigned);
        assertThat(first.value(second.parts(unsigned))).isEqualTo(old);
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(() -> first.value(second.parts(new SecondFiles.Letter("Hello", Optional.of("Alice")))))
                .withMessageContaining("has a field that the record Letter lacks");
    }
}
