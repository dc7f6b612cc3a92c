package org.tallystick.benchmarks.tenants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.cluster.ChildJvm;

/** Four organisations, each with a {@link HostProgram} on a loopback address of its own. For one thread. */
final class Fleet implements AutoCloseable {
    /**
     * Four saturated hosts share the machine, so a view takes up to a second, and one host's garbage collection as long. With the
     * default of one second views time out without any attack, and the rate then says nothing about the hostile tenant.
     */
    private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(5);

    private final Path root;
    private final List<String> jvmFlags;
    private final ChildJvm[] processes = new ChildJvm[Books.HOSTS];
    private final boolean[] isKilled = new boolean[Books.HOSTS];
    private final String[] peerAddresses = new String[Books.HOSTS];
    private final String[] httpAddresses = new String[Books.HOSTS];
    private final List<LedgerTemplate.Member> members = new CopyOnWriteArrayList<>(); // a transport reads it

    Fleet(Path root, List<String> jvmFlags) {
        this.root = root;
        this.jvmFlags = jvmFlags;
    }

    /** Makes the organisations' keys, and starts their hosts without tenants. */
    void create() {
        for (int host = 0; host < Books.HOSTS; host++) {
            String anyPort = "127.33.0." + (host + 1) + ":0";
            String name = Books.hostNames().get(host);
            try (NodeSettings settings = HostProgram.settings(directory(host), anyPort, anyPort)) {
                settings.createKeys();
                peerAddresses[host] = anyPort;
                httpAddresses[host] = anyPort;
                start(host);
                Governor governor = new Governor(
                        name,
                        AccountCodec.idOf(settings.account().publicKey()),
                        Books.key("recovery of " + name).publicKey());
                members.add(
                        new LedgerTemplate.Member(settings.validator(name), governor, List.of(peerAddresses[host])));
            }
        }
    }

    /** Starts a host on the addresses that it had, and returns when it has opened its tenants. */
    void start(int host) {
        processes[host] = ChildJvm.command(HostProgram.class)
                .jvmOptions(jvmFlags)
                .jvmOptions("--enable-native-access=ALL-UNNAMED", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .jvmOptions("-XX:+DisplayVMOutputToStderr") // or a warning would be taken for an answer
                .arguments(host, directory(host), peerAddresses[host], httpAddresses[host])
                .errorsTo(root.resolve("host-" + host + ".log"))
                .start();
        isKilled[host] = false;
        String[] addresses = ask(host, "addresses").split(" ");
        peerAddresses[host] = addresses[0];
        httpAddresses[host] = addresses[1];
    }

    void kill(int host) {
        isKilled[host] = true;
        processes[host].kill();
    }

    /** Writes a template of the four organisations, whose ledgers also admit some other nodes. */
    Path template(String name, PrivateKey... otherNodes) {
        LedgerTemplate.Member first = members.get(0);
        Genesis.Builder model = NodeSettings.founding("model", List.of())
                .parameters(Parameters.DEFAULT.toBuilder()
                        .viewTimeout(VIEW_TIMEOUT, VIEW_TIMEOUT.multipliedBy(2))
                        .build())
                .validator(first.validator())
                .governance(new Governance(List.of(first.governor()), 1, 1));
        Stream.of(otherNodes).forEach(key -> model.node(new NodeId(key.publicKey())));
        Path file = root.resolve(name + ".json");
        new LedgerTemplate(model.build(), members, List.of()).save(file);
        return file;
    }

    /** Whether a node is that of one of the hosts. */
    boolean has(NodeId node) {
        return members.stream().anyMatch(member -> member.validator().node().equals(node));
    }

    Path directory(int host) {
        return root.resolve("host-" + host);
    }

    String peerAddress(int host) {
        return peerAddresses[host];
    }

    URI httpPort(int host) {
        return URI.create("http://" + httpAddresses[host]);
    }

    ProcessHandle process(int host) {
        return processes[host].process().toHandle();
    }

    /** Sends one host a request of {@link HostProgram}, and waits for the answer. */
    String ask(int host, Object... words) {
        try {
            return processes[host].ask(Stream.of(words).map(Object::toString).collect(Collectors.joining(" ")));
        } catch (IOException e) {
            throw new UncheckedIOException("host " + host + " has failed at the request " + words[0], e);
        }
    }

    /** The same for an answer that is a list of numbers. */
    long[] numbers(int host, Object... words) {
        return Stream.of(ask(host, words).split(" ")).mapToLong(Long::parseLong).toArray();
    }

    /** Sends all hosts but the killed ones a request at once, and returns their answers. Fails if one has crashed. */
    List<String> askAll(Object... words) {
        List<CompletableFuture<String>> answers = IntStream.range(0, Books.HOSTS)
                .filter(host -> !isKilled[host])
                .mapToObj(
                        host -> CompletableFuture.supplyAsync(() -> ask(host, words), task -> new Thread(task).start()))
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    @Override
    public void close() {
        for (ChildJvm process : processes) {
            if (process != null) {
                process.kill();
            }
        }
    }
}
