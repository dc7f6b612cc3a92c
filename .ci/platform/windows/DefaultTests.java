import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Set;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the default tier of the module in the working directory without Maven. Prints each skipped test, and the totals. */
public final class DefaultTests implements TestExecutionListener {
    private static final int STACK_FRAMES = 25;

    /** @param args the tags to exclude */
    public static void main(String[] args) {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of("target/test-classes"))))
                .filters(ClassNameFilter.includeClassNamePatterns(".*Test"), TagFilter.excludeTags(args))
                .build();
        SummaryGeneratingListener totals = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, totals, new DefaultTests());
        TestExecutionSummary summary = totals.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true), STACK_FRAMES);
        System.out.println("Tests: " + summary.getTestsSucceededCount() + " passed, " + summary.getTotalFailureCount()
                + " failed, " + (summary.getTestsSkippedCount() + summary.getTestsAbortedCount()) + " skipped");
        System.exit(summary.getTestsSucceededCount() > 0 && summary.getTotalFailureCount() == 0 ? 0 : 1);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        print("Skipped", test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String kind = result.getStatus() == TestExecutionResult.Status.ABORTED ? "Skipped" : "Failed";
        result.getThrowable().ifPresent(cause -> print(kind, test, cause.toString()));
    }

    private static void print(String kind, TestIdentifier test, String reason) {
        String name = test.getUniqueId().replaceAll("\\[engine:.*?]/|\\[[a-z-]+:|org\\.tallystick\\.|]", "");
        System.out.println(kind + ": " + name + ": " + reason);
    }
}
