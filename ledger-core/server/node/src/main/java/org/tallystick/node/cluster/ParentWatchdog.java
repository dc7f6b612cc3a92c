package org.tallystick.node.cluster;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/** The entry point of a {@link ChildJvm}: runs the real main class, and halts the JVM once its parent is gone. */
final class ParentWatchdog implements Runnable {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final int ORPHAN_EXIT_CODE = 1;

    private final long parentId;

    private ParentWatchdog(long parentId) {
        this.parentId = parentId;
    }

    /** The arguments are the parent's process id, the name of the main class, and the arguments for that class. */
    public static void main(String[] arguments) throws Throwable {
        Thread watchdog = new Thread(new ParentWatchdog(Long.parseLong(arguments[0])), "parent-watchdog");
        watchdog.setDaemon(true);
        watchdog.start();

        Method main = Class.forName(arguments[1]).getMethod("main", String[].class);
        main.setAccessible(true);
        try {
            main.invoke(null, (Object) Arrays.copyOfRange(arguments, 2, arguments.length));
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @Override
    public void run() {
        do {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        } while (hasItsParent());
        Runtime.getRuntime().halt(ORPHAN_EXIT_CODE);
    }

    /** An orphan is reparented immediately, whereas a killed parent appears alive until it has been reaped. */
    private boolean hasItsParent() {
        return ProcessHandle.current()
                .parent()
                .filter(parent -> parent.pid() == parentId)
                .isPresent();
    }
}
