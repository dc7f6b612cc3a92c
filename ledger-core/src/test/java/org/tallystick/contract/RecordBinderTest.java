package org.tallystick.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Properties of the binder over random values of every supported type. */
class RecordBinderTest {
    private static final int SEEDS = 300;
    private static final RecordBinder BINDER = new RecordBinder(member -> member.setAccessible(true));
    private static final PublicKey KEY = PrivateKey.fromSeed(new byte[32]).publicKey();

    enum Colour {
        RED,
        GREEN
    }

    sealed interface Figure {}

    record Point() implements Figure {}

    record Circle(long radius, Optional<Colour> colour) implements Figure {}

    record Pair<T>(T first, T second) {}

    record Numbers(long wide, int narrow, boolean flag, Amount amount, Decimal decimal) {}

    record Times(Instant instant, LocalDate date, YearMonth month, Duration duration) {}

    record Identifiers(Hash hash, AccountId account, PublicKey key, TransactionSignature signature) {}

    /** Has only types that a contract's schema can describe. */
    record Typed(
            @MaxBytes(64) String text,
            @MaxBytes(8) Bytes bytes,
            Numbers numbers,
            Optional<Times> times,
            Pair<Identifiers> identifiers,
            @MaxItems(4) List<Figure> figures,
            @MaxItems(4) List<Optional<Long>> gaps) {}

    record Sample(Typed typed, Map<Long, Colour> byNumber, Map<String, List<Figure>> byText) {}

    @Personal("tests")
    record Sheet(Typed content) {}

    record Upload(Blob file) {}

    record Even(int number) {
        Even {
            if (number % 2 != 0) {
                throw new IllegalStateException("odd: " + number);
            }
        }
    }

    /** Generates values, with extreme numbers and characters that need escaping. */
    private record Generator(Random random) {
        Sample sample() {
            return new Sample(typed(), map(this::number, this::colour), map(this::text, () -> list(this::figure)));
        }

        Typed typed() {
            return new Typed(
                    text(),
                    bytes(random.nextInt(9)),
                    numbers(),
                    optional(this::times),
                    new Pair<>(identifiers(), identifiers()),
                    list(this::figure),
                    list(() -> optional(this::number)));
        }

        Numbers numbers() {
            Decimal decimal = Decimal.parse(number() + "." + random.nextInt(1_000));
            Amount amount = Amount.of(number() & Long.MAX_VALUE);
            return new Numbers(number(), (int) number(), random.nextBoolean(), amount, decimal);
        }

        Times times() {
            LocalDate date = LocalDate.of(1, 1, 1).plusDays(random.nextInt(3_650_000));
            return new Times(Instant.ofEpochMilli(number()), date, YearMonth.from(date), Duration.ofMillis(number()));
        }

        Identifiers identifiers() {
            Hash hash = Hash.of(bytes(Hash.SIZE), 0);
            return new Identifiers(hash, new AccountId(hash), KEY, new TransactionSignature(KEY, bytes(64)));
        }

        Figure figure() {
            return random.nextBoolean() ? new Point() : new Circle(number(), optional(this::colour));
        }

        Colour colour() {
            return anyOf(List.of(Colour.values()));
        }

        long number() {
            return anyOf(
                    List.of(0L, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 53, random.nextLong() >> random.nextInt(64)));
        }

        String text() {
            List<String> parts = List.of("a", "7", "null", "\"", "\\", "\n", "\u0001", "\u202e", "ë", "😀", "_type");
            return String.join("", list(() -> anyOf(parts)));
        }

        Bytes bytes(int size) {
            byte[] bytes = new byte[size];
            random.nextBytes(bytes);
            return Bytes.wrap(bytes);
        }

        <T> T anyOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        <T> Optional<T> optional(Supplier<T> value) {
            return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
        }

        <T> List<T> list(Supplier<T> item) {
            return Stream.generate(item).limit(random.nextInt(5)).toList();
        }

        <K, V> Map<K, V> map(Supplier<K> key, Supplier<V> value) {
            return list(key).stream().distinct().collect(Collectors.toMap(name -> name, name -> value.get()));
        }
    }

    @Test
    void everyValueIsReadAsItWasWritten() throws MalformedException {
        RecordBinder unquoted = BINDER.writing(Long.class, number -> number).writing(Amount.class, Amount::units);
        for (int seed = 0; seed < SEEDS; seed++) {
            Sample sample = new Generator(new Random(seed)).sample();
            for (RecordBinder binder : List.of(BINDER, unquoted)) {
                String json = binder.write(sample);

                assertThat(binder.readStrict(Sample.class, json))
                        .as("seed %d", seed)
                        .isEqualTo(sample);
                assertThat(binder.readLenient(Sample.class, json))
                        .as("seed %d", seed)
                        .isEqualTo(sample);
            }
        }
    }

    /** The fields of an attachment are converted through their schema, without this binder. */
    @Test
    void theFormatIsThatOfSchemaValues() throws MalformedException {
        PersonalCodec codec = PersonalCodec.of(Sheet.class);
        for (int seed = 0; seed < SEEDS; seed++) {
            Sheet sheet = new Sheet(new Generator(new Random(seed)).typed());
            List<PersonalCodec.Part> parts = codec.parts(sheet);

            assertThat(BINDER.write(sheet.content()))
                    .as("seed %d", seed)
                    .isEqualTo(Bytes.wrap(parts.get(0).bytes()).toUtf8());
            assertThat(codec.value(parts)).as("seed %d", seed).isEqualTo(sheet);
        }
    }

    @Test
    void aReplacedValueIsReadOrRejectedAndNeverQuoted() {
        List<Object> intruders = List.of("secret", 424_242L, true, List.of("secret"), Map.of("secret", "secret"));
        int rejected = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Generator generator = new Generator(new Random(seed));
            Object plain = BINDER.toPlain(generator.sample());
            String json = JsonText.compact(replaceOneValue(plain, generator.anyOf(intruders), generator));
            try {
                BINDER.readStrict(Sample.class, json);
            } catch (MalformedException e) {
                assertThat(e)
                        .as("seed %d", seed)
                        .hasMessageStartingWith("Sample")
                        .hasNoCause();
                assertThat(e.getMessage()).as("seed %d", seed).doesNotContain("secret", "424242");
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(SEEDS / 2);
    }

    private static Object replaceOneValue(Object plain, Object intruder, Generator generator) {
        if (!(plain instanceof Map<?, ?> members)
                || members.isEmpty()
                || generator.random().nextInt(8) == 0) {
            return intruder;
        }
        Object chosen = generator.anyOf(List.copyOf(members.keySet()));
        return members.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        member -> member.getKey().equals(chosen)
                                ? replaceOneValue(member.getValue(), intruder, generator)
                                : member.getValue()));
    }

    @Test
    void aBlobIsBase64() throws IOException, MalformedException {
        String json = BINDER.write(new Upload(Blob.of(Bytes.fromHex("00ff"))));

        assertThat(json).isEqualTo("{\"file\":\"AP8=\"}");
        try (InputStream in =
                ((Upload) BINDER.readStrict(Upload.class, json)).file().open()) {
            assertThat(in.readAllBytes()).containsExactly(0x00, 0xff);
        }
    }

    @Test
    void aCustomWriterAppliesAtAnyDepthAndOnlyToItsBinder() {
        RecordBinder custom = BINDER.writing(Figure.class, figure -> "figure");
        Pair<List<Figure>> pair = new Pair<>(List.of(new Point()), List.of());

        assertThat(custom.write(pair)).isEqualTo("{\"first\":[\"figure\"],\"second\":[]}");
        assertThat(BINDER.write(pair)).isEqualTo("{\"first\":[{\"_type\":\"Point\"}],\"second\":[]}");
        assertThat(List.<Class<?>>of(Pair.class, Point.class, AccountId.class, String.class))
                .map(custom::isWrittenAsRecord)
                .containsExactly(true, false, false, false);
    }

    @Test
    void aConstructorsExceptionPropagatesOnlyIfItIsListed() {
        String odd = "{\"number\":3}";

        assertThatThrownBy(() -> BINDER.readStrict(Even.class, odd)).hasMessage("Even must be a valid Even");
        assertThatThrownBy(() -> BINDER.rethrowing(IllegalStateException.class).readStrict(Even.class, odd))
                .hasMessage("odd: 3");
    }

    @Test
    void anUnsupportedTypeIsNotWrittenAsItsText() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BINDER.write(List.of(0.5)))
                .withMessage("JSON cannot hold a java.lang.Double");
    }

    record Aisle(String name) {}

    record Shelf(UUID id, Set<Aisle> places, Map<Aisle, Integer> counts) {}

    @Test
    void setsMapsAndUuidsHaveTheJsonOfSchemaValues() throws Exception {
        RecordBinder plain = new RecordBinder(member -> member.setAccessible(true));
        Shelf shelf = new Shelf(new UUID(-1, 1), Set.of(new Aisle("a")), Map.of(new Aisle("b"), 1));
        String json = "{\"id\":\"ffffffff-ffff-ffff-0000-000000000001\",\"places\":[{\"name\":\"a\"}],"
                + "\"counts\":[{\"key\":{\"name\":\"b\"},\"value\":1}]}";

        assertThat(plain.write(shelf)).isEqualTo(json);
        assertThat(plain.readStrict(Shelf.class, json)).isEqualTo(shelf);
    }
}
