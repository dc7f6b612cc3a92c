package org.tallystick.cli.internal.log;

import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** Gives SLF4J the {@link ConsoleLog}. It is not registered as a service, since applications have the CLI on their class path. */
public final class ConsoleLogProvider implements SLF4JServiceProvider {
    private final ConsoleLog log = new ConsoleLog();
    private final IMarkerFactory markers = new BasicMarkerFactory();

    /** Called by SLF4J. */
    public ConsoleLogProvider() {}

    @Override
    public ILoggerFactory getLoggerFactory() {
        return log;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return log.mdc();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {}
}
