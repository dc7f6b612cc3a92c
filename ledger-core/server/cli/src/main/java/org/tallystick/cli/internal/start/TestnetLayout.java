package org.tallystick.cli.internal.start;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.node.Setting;

/**
 * The names, addresses and settings of a test network's nodes.
 *
 * @param hosts the machines of plain processes, with brackets around an IPv6 address; empty for this machine's loopback
 */
record TestnetLayout(String name, Platform platform, int validators, int observers, List<String> hosts, int basePort) {
    /** The key store of a gateway with TLS, in its node's directory. */
    static final String KEY_STORE = "gateway.p12";

    /** The distance between a node's gateway port and its peer port, which also limits the number of nodes. */
    private static final int PORT_RANGE = 100;

    private static final int MAX_BASE_PORT = 65_536 - 2 * PORT_RANGE;
    private static final int POD_GATEWAY_PORT = 8443;
    private static final int POD_PEER_PORT = 30303;
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern LOOPBACK_HOST = Pattern.compile("localhost|127(\\.[0-9]+){3}|\\[::1]");
    private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,30}[a-z0-9])?");

    /** What runs the nodes. */
    enum Platform {
        PROCESSES,
        COMPOSE,
        HELM
    }

    /** @param host the name or address under which the other nodes and Prometheus reach it */
    record TestnetNode(String name, boolean isValidator, String host, int gatewayPort, int peerPort) {
        String gatewayAddress() {
            return host + ":" + gatewayPort;
        }
    }

    TestnetLayout {
        hosts = hosts.stream().map(TestnetLayout::requireHost).toList();
        if (!NAME.matcher(name).matches()) {
            throw Exit.USAGE.because("--name has at most 32 lower-case letters, digits and dashes, as in my-testnet");
        } else if (validators < 1 || observers < 0 || (long) validators + observers >= PORT_RANGE) {
            throw Exit.USAGE.because("give --validators from 1 and --observers from 0, together at most 99");
        } else if (basePort < 1024 || basePort > MAX_BASE_PORT) {
            throw Exit.USAGE.because("give a --base-port from 1024 to " + MAX_BASE_PORT);
        } else if (hosts.size() > validators + observers) {
            throw Exit.USAGE.because("--hosts has more machines than there are nodes; raise --validators");
        } else if (hosts.stream().map(TestnetLayout::isLoopback).distinct().count() > 1) {
            throw Exit.USAGE.because("other machines cannot reach a loopback address in --hosts; name each machine");
        }
    }

    private static String requireHost(String text) {
        String host = text.toLowerCase(Locale.ROOT);
        try {
            boolean isWildcard = host.equals("0.0.0.0") || host.equals("[::]");
            if (!isWildcard && !host.contains("%") && host.equals(new URI("https://" + host).getHost())) {
                return host;
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw Exit.USAGE.because("--hosts takes names or addresses without a port, such as a.example,192.0.2.1,"
                + "[2001:db8::1], not \"" + text + "\"");
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK_HOST.matcher(host).matches();
    }

    /** Returns the validators, then the observers. */
    List<TestnetNode> nodes() {
        return IntStream.rangeClosed(1, validators + observers)
                .mapToObj(this::node)
                .toList();
    }

    private TestnetNode node(int number) {
        boolean isValidator = number <= validators;
        String node = isValidator ? "node" + number : "observer" + (number - validators);
        if (platform == Platform.HELM) {
            return new TestnetNode(node, isValidator, name + "-" + node, POD_GATEWAY_PORT, POD_PEER_PORT);
        }
        String machine = hosts.isEmpty() ? LOOPBACK : hosts.get((number - 1) % hosts.size());
        String host = platform == Platform.COMPOSE ? node : machine;
        return new TestnetNode(node, isValidator, host, basePort + number, basePort + PORT_RANGE + number);
    }

    int prometheusPort() {
        return basePort;
    }

    int grafanaPort() {
        return basePort + PORT_RANGE;
    }

    /** A gateway that other machines or containers can reach requires TLS. */
    boolean hasTls() {
        return platform != Platform.PROCESSES || !hosts.isEmpty();
    }

    /** Returns the address of a node's gateway for a user. That of a container is a published or forwarded port. */
    String gatewayOf(TestnetNode node) {
        String host = platform == Platform.PROCESSES ? node.host() : "localhost";
        return (hasTls() ? "https://" : "http://") + host + ":" + node.gatewayPort();
    }

    Map<Setting, String> settingsOf(TestnetNode node) {
        String local = isLoopback(node.host()) ? node.host() : node.host().startsWith("[") ? "[::]" : "0.0.0.0";
        Map<Setting, String> settings = new HashMap<>();
        settings.put(Setting.LISTEN, local + ":" + node.peerPort());
        settings.put(Setting.GATEWAY_LISTEN, local + ":" + node.gatewayPort());
        settings.put(Setting.GATEWAY_PUBLIC, "all");
        settings.put(
                Setting.PEERS,
                nodes().stream()
                        .filter(peer -> !peer.equals(node))
                        .map(peer -> peer.host() + ":" + peer.peerPort())
                        .collect(Collectors.joining(",")));
        if (hasTls()) {
            settings.put(Setting.GATEWAY_KEY_STORE, KEY_STORE);
            settings.put(
                    Setting.GATEWAY_ADDRESSES,
                    Stream.of(gatewayOf(node), "https://" + node.gatewayAddress())
                            .distinct()
                            .collect(Collectors.joining(",")));
        }
        return settings;
    }
}
