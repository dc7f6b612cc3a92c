package org.tallystick.examples.embedded;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Measures the memory that this process keeps, on Linux.
 *
 * <p>The resident size alone does not say that. It grows whenever the collector touches a free page of the Java heap for
 * the first time, and it includes what the C library has freed and not given back. Both depend on timing, by tens of
 * megabytes.
 */
final class ProcessMemory {
    private static final Pattern ADDRESS = Pattern.compile("0x(\\p{XDigit}+)");
    private static final Pattern MAPPING = Pattern.compile("(\\p{XDigit}+)-\\p{XDigit}+ ");
    private static final Pattern ANONYMOUS = Pattern.compile("Anonymous: +(\\d+) kB");

    private ProcessMemory() {}

    /** The live objects of the Java heap and all resident anonymous memory outside it, in KiB. */
    static long keptKb() throws IOException, JMException {
        System.gc();
        long liveObjectsKb =
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1024;
        diagnosticCommand("systemTrimNativeHeap");
        return liveObjectsKb + anonymousKbOutside(heapAddresses());
    }

    private static LongSummaryStatistics heapAddresses() throws JMException {
        return ADDRESS.matcher(diagnosticCommand("gcHeapInfo"))
                .results()
                .mapToLong(address -> Long.parseUnsignedLong(address.group(1), 16))
                .summaryStatistics();
    }

    private static long anonymousKbOutside(LongSummaryStatistics heap) throws IOException {
        long total = 0;
        boolean inHeap = false;
        for (String line : Files.readAllLines(Path.of("/proc/self/smaps"))) {
            Matcher mapping = MAPPING.matcher(line);
            Matcher anonymous = ANONYMOUS.matcher(line);
            if (mapping.lookingAt()) {
                long start = Long.parseUnsignedLong(mapping.group(1), 16);
                inHeap = heap.getMin() <= start && start < heap.getMax();
            } else if (!inHeap && anonymous.matches()) {
                total += Long.parseLong(anonymous.group(1));
            }
        }
        return total;
    }

    private static String diagnosticCommand(String name) throws JMException {
        return (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), name, null, null);
    }
}
