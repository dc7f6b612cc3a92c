package org.tallystick.internal.limiter.text;

/** Takes the place of SLF4J's {@code LoggerFactory}. */
public final class Slf4jLoggers {
    private Slf4jLoggers() {}

    public static Slf4jLogger getLogger(String name) {
        return new Slf4jLogger(name);
    }

    public static Slf4jLogger getLogger(Class<?> type) {
        return new Slf4jLogger(type.getName());
    }
}
