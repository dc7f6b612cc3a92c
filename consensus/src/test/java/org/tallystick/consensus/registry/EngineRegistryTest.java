package org.tallystick.consensus.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.FinalityVerifier;

/** The jars here list classes of this test. {@code OutsideEngineIT} loads classes from a jar. */
public class EngineRegistryTest {
    @TempDir
    private Path directory;

    /** An engine that is only looked up. */
    public static class ListedEngine implements ConsensusEngine {
        @Override
        public String name() {
            return "listed";
        }

        @Override
        public FinalityVerifier finalityVerifier(Parameters parameters) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ConsensusProtocol create(EngineContext context) {
            throw new UnsupportedOperationException();
        }
    }

    /** Takes the name of a built-in engine. */
    public static final class SecondBftEngine extends ListedEngine {
        @Override
        public String name() {
            return "bft";
        }
    }

    /** Has a name that cannot be part of a file name. */
    public static final class BadlyNamedEngine extends ListedEngine {
        @Override
        public String name() {
            return "../mine";
        }
    }

    /** Cannot be created. */
    public static final class ThrowingEngine extends ListedEngine {
        public ThrowingEngine() {
            throw new IllegalStateException("no licence");
        }
    }

    @Test
    void theEnginesOfAJarFollowTheBuiltInOnes() throws IOException {
        Path jar = jarListing(ListedEngine.class.getName());

        EngineRegistry registry = EngineRegistry.load(List.of(jar, jar));

        assertThat(registry.names()).startsWith("bft", "poa", "pow").endsWith("listed");
        assertThat(registry.named("listed")).isInstanceOf(ListedEngine.class);
        assertThat(EngineRegistry.load().find("listed")).isEmpty();
    }

    @Test
    void anUnknownNameListsTheKnownOnes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EngineRegistry.load().named("paxos"))
                .withMessageContainingAll("paxos", "[bft, poa, pow", "--engine-jar");
    }

    @Test
    void aFileThatIsNoEngineJarIsRejected() throws IOException {
        assertRejected(directory.resolve("absent.jar"), "is not a file");
        assertRejected(Files.writeString(directory.resolve("text.jar"), "text"), "cannot be read as a jar");
        assertRejected(jar(Map.of("README", new byte[0])), "add the file " + EngineRegistry.SERVICE_FILE);
    }

    @Test
    void anUnusableEngineIsRejectedWithTheCause() throws IOException {
        assertRejected(jarListing(SecondBftEngine.class.getName()), "two engines have the name \"bft\"");
        assertRejected(jarListing(BadlyNamedEngine.class.getName()), "use letters, digits");
        assertRejected(jarListing(ThrowingEngine.class.getName()), "no licence");
        assertRejected(jarListing("org.example.Absent"), "org.example.Absent not found");
    }

    @Test
    void anEngineForANewerJavaIsRejectedWithTheCompilerFlag() throws IOException {
        byte[] classFile = ByteBuffer.allocate(64)
                .putInt(0xCAFEBABE)
                .putShort((short) 0)
                .putShort(Short.MAX_VALUE) // the major version
                .array();

        Path jar = jar(Map.of(
                EngineRegistry.SERVICE_FILE, "Future".getBytes(StandardCharsets.UTF_8), "Future.class", classFile));

        assertRejected(jar, "--release " + Runtime.version().feature());
    }

    private static void assertRejected(Path jar, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EngineRegistry.load(List.of(jar)))
                .withMessageContainingAll(jar.toString(), reason);
    }

    private Path jarListing(String className) throws IOException {
        return jar(Map.of(EngineRegistry.SERVICE_FILE, className.getBytes(StandardCharsets.UTF_8)));
    }

    private Path jar(Map<String, byte[]> entries) throws IOException {
        Path jar = Files.createTempFile(directory, "engine", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return jar;
    }
}
