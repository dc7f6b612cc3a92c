package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.schema.RecordType;

class EventFormatTest {
    private static RecordType event(String field, FieldType type, Optional<String> unit) {
        return new RecordType("E", List.of(new RecordType.Field(field, type, false, unit)));
    }

    private static RecordType event(FieldType type) {
        return event("a", type, Optional.empty());
    }

    @Test
    void theBytesAreThoseOfTheSpecification() {
        String expected = "tallystick/form \0\6record\0\1E\0\0\0\1\0\1a\0\2km\0\4list\0\0\0\3\0\4long";

        assertThat(EventFormat.encode(event("a", new FieldType.Sequence(Basic.LONG, 3), Optional.of("km"))))
                .isEqualTo(Bytes.utf8(expected));
    }

    @Test
    void everyDifferenceInMeaningGivesAnotherForm() {
        Stream<RecordType> events = Stream.of(
                event(Basic.LONG),
                event(Basic.INSTANT),
                event("b", Basic.LONG, Optional.empty()),
                event("a", Basic.LONG, Optional.of("km")),
                new RecordType("F", event(Basic.LONG).fields()),
                event(new FieldType.Text(1)),
                event(new FieldType.Text(2)),
                event(new FieldType.Data(1)),
                event(new FieldType.Maybe(Basic.LONG)),
                event(new FieldType.Choice("C", List.of("X", "Y"))),
                event(new FieldType.Choice("C", List.of("Y", "X"))),
                event(event(Basic.LONG)),
                event(new FieldType.Variant(List.of(event(Basic.LONG)))));

        assertThat(events.map(EventFormat::encode)).doesNotHaveDuplicates();
    }

    @Test
    void onlyAHashNamedDestinationNamesOne() {
        Hash here = Sha256.hash(Bytes.utf8("here"));
        EventFormat addressed = new EventFormat(event("destination", Basic.HASH, Optional.empty()));

        assertThat(addressed.isFor(here, here.toBytes())).isTrue();
        assertThat(addressed.isFor(here, Hash.ZERO.toBytes())).isFalse();
        assertThat(new EventFormat(event(Basic.HASH)).isFor(here, Hash.ZERO.toBytes()))
                .isTrue();
    }
}
