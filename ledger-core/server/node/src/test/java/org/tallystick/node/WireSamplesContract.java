package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BuildInfo;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.support.AtomicFiles;

/**
 * Every later version must decode the messages that a release sends, and encode the same messages to the same bytes. Each folder in
 * {@code src/test/resources/wire} has the samples of one release, and never changes; {@code -Dbaseline.record} writes that of the
 * current version. To extend a message, keep its sample and add another.
 *
 * <p>A subclass lies in the package of its codec. Signatures and hashes in the samples are arbitrary bytes.
 */
public abstract class WireSamplesContract {
    protected static final Hash CHAIN = hash(1);
    protected static final PublicKey KEY =
            PrivateKey.fromSeed(hash(2).toArray()).publicKey();
    protected static final Bytes SIGNATURE = Bytes.fromHex("5a".repeat(64));
    protected static final Bytes OPAQUE = Bytes.utf8("opaque");

    private static final Path RELEASES = Path.of("src/test/resources/wire");

    private final String fileName;
    private final Map<String, Sample> samples = new LinkedHashMap<>();

    /** Reads a message with production code. */
    protected interface SampleReader<S> {
        Object read(S source) throws Exception;
    }

    private record Sample(Object message, Bytes encoded, SampleReader<Bytes> reader) {}

    protected WireSamplesContract(String protocol) {
        this.fileName = protocol + ".txt";
    }

    /** Adds a sample of every kind of message. */
    protected abstract void addSamples();

    protected final <T> void add(String name, T message, Function<T, byte[]> encoder, SampleReader<byte[]> reader) {
        addBytes(name, message, value -> Bytes.wrap(encoder.apply(value)), bytes -> reader.read(bytes.toArray()));
    }

    protected final <T> void addBytes(String name, T message, Function<T, Bytes> encoder, SampleReader<Bytes> reader) {
        assertThat(samples.put(name, new Sample(message, encoder.apply(message), reader)))
                .isNull();
    }

    protected static Hash hash(int fill) {
        return Hash.fromHex("%02x".formatted(fill).repeat(Hash.SIZE));
    }

    protected static BlockHeader header(int variant) {
        return new BlockHeader(
                CHAIN,
                7,
                hash(3),
                1_700_000_000_000L,
                KEY,
                2,
                hash(4),
                hash(5),
                hash(variant),
                hash(6),
                hash(7),
                hash(7),
                OPAQUE);
    }

    protected static ProposedBlock block() {
        return new ProposedBlock(header(8), HeaderCodec.hash(header(8)), OPAQUE);
    }

    @Test
    final void theMessagesOfEveryReleaseAreDecodedAndEncodedAsTheyWere() throws Exception {
        addSamples();
        if (Boolean.getBoolean("baseline.record")) {
            record();
        }
        List<Path> files = AtomicFiles.namesIn(RELEASES).stream()
                .map(release -> RELEASES.resolve(release).resolve(fileName))
                .filter(Files::exists)
                .toList();

        assertThat(files).isNotEmpty();
        for (Path file : files) {
            for (String line : Files.readAllLines(file)) {
                String name = line.split(" ")[0];
                Bytes recorded = Bytes.fromHex(line.split(" ")[1]);
                assertThat(samples).as("the samples for %s", file).containsKey(name);
                Sample sample = samples.get(name);
                assertThat(sample.reader().read(recorded))
                        .as("%s in %s", name, file)
                        .isEqualTo(sample.message());
                assertThat(sample.encoded().toHex()).as("%s in %s", name, file).isEqualTo(recorded.toHex());
            }
        }
    }

    private void record() throws IOException {
        StringBuilder text = new StringBuilder();
        samples.forEach(
                (name, sample) -> text.append(name + " " + sample.encoded().toHex() + "\n"));
        Path folder =
                Files.createDirectories(RELEASES.resolve(BuildInfo.current().version()));
        Files.writeString(folder.resolve(fileName), text);
    }
}
