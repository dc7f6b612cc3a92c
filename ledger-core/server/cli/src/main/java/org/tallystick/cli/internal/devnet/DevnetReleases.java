package org.tallystick.cli.internal.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.RunCommand;
import org.tallystick.model.ContractCode;
import org.tallystick.node.internal.DevelopmentReleases;

/** Releases the contracts of a jar on a devnet whenever the jar changes. A failure is reported, and stops nothing. */
final class DevnetReleases {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(400);

    private final RunningDevnet devnet;
    private final Path jar;
    private final JarOptions jarOptions;

    // Only the background task uses these.
    private String seenStamp = "";
    private String handledStamp = "";
    private boolean isPostponed;

    DevnetReleases(RunningDevnet devnet, Path jar, JarOptions jarOptions) {
        this.devnet = devnet;
        this.jar = jar;
        this.jarOptions = jarOptions;
    }

    /** Watches the jar until the executor is shut down. */
    void startOn(ScheduledExecutorService threads) {
        RunCommand.taskOn(threads, "releases the jar", POLL_INTERVAL)
                .build(() -> {
                    poll();
                    return POLL_INTERVAL;
                })
                .start(Duration.ZERO);
    }

    /** Acts once the jar is the same in two rounds, since a build may be writing it. */
    private void poll() throws InterruptedException {
        String stamp = stamp();
        boolean isStable = stamp.equals(seenStamp);
        seenStamp = stamp;
        if (!isStable || stamp.isEmpty() || stamp.equals(handledStamp)) {
            return;
        }
        try {
            if (isPostponed && !devnet.canFinalise()) {
                return;
            }
            release();
        } catch (IOException | RuntimeException | LinkageError | VirtualMachineError e) {
            Exit.CommandFailure failure = Exit.of(e);
            if (failure.exit == Exit.NOT_READY || failure.exit == Exit.UNKNOWN) {
                if (!isPostponed) {
                    devnet.report(jar.getFileName() + " is released as soon as possible: " + failure.getMessage());
                }
                isPostponed = true;
                return;
            }
            devnet.report(jar.getFileName() + " was not released: " + failure.getMessage()
                    + "\nThe network keeps running, and tries again when the jar changes.");
        }
        isPostponed = false;
        handledStamp = stamp;
    }

    /** Returns a text that changes with the jar; empty while the jar is missing, as during a clean build. */
    private String stamp() {
        try {
            BasicFileAttributes file = Files.readAttributes(jar, BasicFileAttributes.class);
            return file.fileKey() + " " + file.size() + " " + file.lastModifiedTime();
        } catch (IOException e) {
            return "";
        }
    }

    /** Releases the new and changed contracts, and blocks until they are active. */
    void release() throws IOException, InterruptedException {
        List<ContractCode> packaged = jarOptions.packageAll(List.of(jar));
        String node = devnet.nodes().firstRunning();
        Map<?, ?> status = devnet.nodes().execute(node, List.of("status"));
        List<ContractCode> changed = packaged.stream()
                .flatMap(code -> nextVersion(code, status).stream())
                .toList();
        if (changed.isEmpty()) {
            devnet.report("The ledger has the contracts of " + jar.getFileName() + " already.");
            return;
        } else if (devnet.genesis().governance().isEmpty()) {
            throw Exit.USAGE.because("the engine " + devnet.genesis().engine()
                    + " cannot change its contracts; start a new devnet, or use --engine bft");
        }
        devnet.decide(List.of("--grace", "0s", "release", jar.toString()), changed);
        devnet.awaitStatus(node, "run the release", now -> changed.stream().allMatch(code -> isActive(code, now)));
        devnet.report("Released from " + jar.getFileName() + ": "
                + changed.stream()
                        .map(code -> code.id().name() + " version " + code.version())
                        .collect(Collectors.joining(", "))
                + ".");
    }

    private static Optional<ContractCode> nextVersion(ContractCode code, Map<?, ?> status) {
        Optional<Map<?, ?>> latest = Stream.of("active", "coming")
                .flatMap(list -> DevnetGovernance.objects(status.get(list)))
                .filter(version -> code.id().name().equals(version.get("name")))
                .max(Comparator.comparingInt(DevnetReleases::numberOf));
        return DevelopmentReleases.nextVersion(
                code,
                latest.map(DevnetReleases::numberOf).orElse(0),
                candidate ->
                        latest.filter(version -> hasCode(version, candidate)).isPresent());
    }

    private static int numberOf(Map<?, ?> version) {
        return Integer.parseInt(version.get("version").toString());
    }

    private static boolean hasCode(Map<?, ?> version, ContractCode code) {
        return code.hash().toHex().equals(version.get("code"));
    }

    private static boolean isActive(ContractCode code, Map<?, ?> status) {
        return DevnetGovernance.objects(status.get("active")).anyMatch(version -> hasCode(version, code));
    }
}
