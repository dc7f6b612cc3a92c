package org.tallystick.internal.common.runtime;

import java.net.URL;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tallystick.model.LedgerException;

/**
 * A dependency whose version the application's build selects. Code that uses one calls {@link #require()}, or
 * {@link #require(String)} if the library reports its own version, before it opens anything.
 *
 * <p>A version is read from the name of the jar that supplies a class. Manifests and version files would mislead, since in a
 * shaded jar they may describe the application or a relocated copy. An unknown version is accepted.
 *
 * @param recommended the Maven coordinates that a refusal advises; those of a BOM if the library has several modules
 * @param minimum the oldest supported version
 * @param gaps the later versions that are not supported
 * @param probes for each module, a pattern of its artifact id and a class that every version of it has
 */
public record HostLibrary(String name, String recommended, String minimum, List<Gap> gaps, Map<String, String> probes) {
    /** It has written the existing stores. Older versions can report its files as corrupt, even if they know table format 7. */
    public static final HostLibrary ROCKSDB = new HostLibrary(
            "RocksDB",
            "org.rocksdb:rocksdbjni:11.8.1",
            "11.8.1",
            List.of(),
            Map.of("rocksdbjni", "org/rocksdb/RocksDB"));

    /** The gateway configures its HTTP decoder with classes that older versions lack. */
    public static final HostLibrary NETTY = new HostLibrary(
            "Netty",
            "io.netty:netty-bom:4.2.18.Final",
            "4.1.108",
            List.of(),
            Map.of(
                    "netty-buffer", "io/netty/buffer/ByteBuf",
                    "netty-codec(?:-base)?", "io/netty/handler/codec/ByteToMessageDecoder",
                    "netty-codec-http", "io/netty/handler/codec/http/HttpServerCodec",
                    "netty-common", "io/netty/util/Version",
                    "netty-handler", "io/netty/handler/ssl/SslHandler",
                    "netty-resolver", "io/netty/resolver/AddressResolver",
                    "netty-transport", "io/netty/channel/Channel",
                    "netty-transport-classes-epoll", "io/netty/channel/epoll/Epoll",
                    "netty-transport-native-unix-common", "io/netty/channel/unix/UnixChannel"));

    /** Before 1.78, classes that the core uses were in other modules. */
    public static final HostLibrary BOUNCY_CASTLE = new HostLibrary(
            "Bouncy Castle",
            "org.bouncycastle:bc-jdk18on-bom:1.86",
            "1.78",
            List.of(),
            Map.of(
                    "bcprov-jdk\\w+", "org/bouncycastle/util/Arrays",
                    "bcutil-jdk\\w+", "org/bouncycastle/asn1/cms/ContentInfo",
                    "bcpkix-jdk\\w+", "org/bouncycastle/cert/X509CertificateHolder"));

    /** For ML-DSA and the curve arithmetic of polls. */
    public static final HostLibrary RECENT_BOUNCY_CASTLE = BOUNCY_CASTLE.atLeast("1.84");

    /** The generated code needs 3.25, whose base classes early versions of 4 lack. Before 3.25.5, nesting overflows the stack. */
    public static final HostLibrary PROTOBUF = new HostLibrary(
            "Protocol Buffers",
            "com.google.protobuf:protobuf-java:4.36.2",
            "3.25.5",
            List.of(new Gap("4", "4.27.5")),
            Map.of("protobuf-java", "com/google/protobuf/ByteString"));

    /** Older versions cannot read the class files of Java 17. */
    public static final HostLibrary ASM = new HostLibrary(
            "ASM", "org.ow2.asm:asm:9.9.1", "9.1", List.of(), Map.of("asm", "org/objectweb/asm/ClassReader"));

    private static final String NUMBERS = "\\d{1,9}(?:\\.\\d{1,9})*";

    /** The unsupported versions from one up to, and without, another. */
    public record Gap(String from, String until) {}

    public HostLibrary {
        gaps = List.copyOf(gaps);
        probes = Map.copyOf(probes);
    }

    private HostLibrary atLeast(String version) {
        return new HostLibrary(name, recommended, version, gaps, probes);
    }

    /** Throws {@link LedgerException} if a jar on the class path has an unsupported version. */
    public void require() {
        requireJars(jars(HostLibrary.class.getClassLoader()::getResource));
    }

    /** Throws {@link LedgerException} if a version that the library reports, such as {@code 2.5.1 (2026)}, is unsupported. */
    public void require(String found) {
        Matcher version = Pattern.compile(NUMBERS).matcher(found);
        if (version.lookingAt() && !isSupported(version.group())) {
            throw refusal(name + " " + found + " is not supported");
        }
    }

    void requireJars(Map<String, String> versions) {
        for (Map.Entry<String, String> jar : versions.entrySet()) {
            if (!isSupported(jar.getValue())) {
                throw refusal(name + " " + jar.getValue() + " (" + jar.getKey() + ") is not supported");
            }
        }
        // Netty's modules work together only within 4.1, or within 4.2.
        if (equals(NETTY)
                && versions.values().stream()
                                .map(HostLibrary::series)
                                .distinct()
                                .count()
                        > 1) {
            throw refusal("a mix of Netty's versions is not supported: " + String.join(", ", versions.keySet()));
        }
    }

    /** Returns the versions of this library's jars, by file name. */
    Map<String, String> jars(Function<String, @Nullable URL> resources) {
        Map<String, String> versions = new TreeMap<>();
        probes.forEach((artifact, probe) -> Optional.ofNullable(resources.apply(probe + ".class"))
                .map(url -> Pattern.compile("[/.](" + artifact + "-(" + NUMBERS + ")[^/!]*\\.jar)[!/]")
                        .matcher(url.toString()))
                .filter(Matcher::find)
                .ifPresent(jar -> versions.put(jar.group(1), jar.group(2))));
        return versions;
    }

    /** Explains a linkage error in this library, which an unknown version or a mix of versions can cause. */
    public String explain(String error) {
        Map<String, String> jars = jars(HostLibrary.class.getClassLoader()::getResource);
        String found = jars.isEmpty() ? "" : " (" + String.join(", ", jars.keySet()) + ")";
        return name + found + " lacks a class or member. " + remedy() + " (" + error + ")";
    }

    private boolean isSupported(String version) {
        return !isBefore(version, minimum)
                && gaps.stream().allMatch(gap -> isBefore(version, gap.from) || !isBefore(version, gap.until));
    }

    private LedgerException refusal(String finding) {
        return new LedgerException(finding + ". " + remedy());
    }

    private String remedy() {
        String needed = "Tallystick needs " + minimum + " or later"
                + gaps.stream()
                        .map(gap -> ", and " + gap.until + " or later instead of " + gap.from + ".x")
                        .collect(Collectors.joining());
        boolean isBom = recommended.contains("-bom:");
        return needed + ". In Maven, " + (isBom ? "import " : "declare ") + recommended
                + " in <dependencyManagement>; in Gradle, add implementation("
                + (isBom ? "enforcedPlatform(\"" + recommended + "\")" : "\"" + recommended + "!!\"") + ")";
    }

    private static boolean isBefore(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    private static String series(String version) {
        return Arrays.toString(Arrays.copyOf(numbers(version), 2));
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
