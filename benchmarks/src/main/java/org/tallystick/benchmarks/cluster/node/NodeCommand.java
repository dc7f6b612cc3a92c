package org.tallystick.benchmarks.cluster.node;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.node.cluster.ChildJvm;

/** The JVM command line for a benchmarked node. */
final class NodeCommand {
    private NodeCommand() {}

    /** Returns the command without arguments; {@code libraries} is the output directory of {@link UnpackedLibraries}. */
    static ChildJvm.Command of(Path libraries) {
        ChildJvm.Command command = ChildJvm.command(ClusterNode.class).exitsOnEndOfInput();
        // Tuned for a small footprint and fast startup: several nodes share a machine that may have only two cores. The
        // young generation has a fixed size, so by the time it fills up, most objects allocated for a transfer are
        // garbage and need no copying. By default it would be a third of an initially small heap.
        command.jvmOptions("-Xms192m", "-Xmn128m", "-Xmx320m", "-XX:+UseSerialGC");
        if (System.getProperty("os.name").equals("Linux")) {
            // Huge pages reduce TLB misses.
            command.jvmOptions("-XX:+UseTransparentHugePages");
        }
        // On a remote host standard output carries responses, so JVM messages go to standard error.
        command.jvmOptions("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr");
        command.jvmOptions(
                "-Xshare:auto",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dio.netty.jfr.enabled=false", // loading JDK Flight Recorder takes a tenth of the startup time
                "--enable-native-access=ALL-UNNAMED",
                "-Dfile.encoding=UTF-8",
                "-Djava.library.path=" + libraries,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info");

        String archive = System.getProperty("tallystick.archive", "");
        if (!archive.isEmpty() && Files.isRegularFile(Path.of(archive))) {
            command.jvmOptions("-XX:SharedArchiveFile=" + archive);
        }
        String extra = System.getProperty("tallystick.node.flags", "");
        if (!extra.isBlank()) {
            command.jvmOptions(extra.trim().split("\\s+"));
        }
        return command;
    }
}
