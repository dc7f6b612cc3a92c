package org.tallystick.cli.internal.console;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Signal handling for a node process. The JDK's only signal API is in the optional module jdk.unsupported. */
final class Signals {
    private Signals() {}

    /** Ignores the signals that terminals, log rotation and renewal jobs send. The node detects changed files automatically. */
    static void ignoreHangUps() {
        try {
            Object ignore = handlerType().getField("SIG_IGN").get(null);
            install(List.of("HUP", "USR1"), ignore); // only the launcher can stop the JVM from using SIGUSR2
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(Signals.class).warn("SIGHUP may terminate this node: {}", e.toString());
        }
    }

    /** Handles SIGTERM and SIGINT by running an action on a dedicated thread instead of terminating the process. */
    static void onStop(Runnable action) {
        on(List.of("TERM", "INT"), action);
    }

    /** Like {@link #onStop}, and also when the terminal is closed. */
    static void onStopOrHangUp(Runnable action) {
        on(List.of("TERM", "INT", "HUP"), action);
    }

    private static void on(List<String> names, Runnable action) {
        try {
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(action);
            MethodHandle handle = MethodHandles.dropArguments(run, 0, Object.class);
            install(names, MethodHandleProxies.asInterfaceInstance(handlerType(), handle));
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(Signals.class)
                    .warn("SIGTERM will terminate this node without a graceful shutdown: {}", e.toString());
        }
    }

    private static Class<?> handlerType() throws ClassNotFoundException {
        return Class.forName("sun.misc.SignalHandler");
    }

    private static void install(List<String> names, Object handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        for (String name : names) {
            Optional<Object> known = named(name);
            if (known.isPresent()) {
                signal.getMethod("handle", signal, handlerType()).invoke(null, known.get(), handler);
            }
        }
    }

    /** Returns a signal; empty if the platform lacks it, as Windows lacks SIGHUP. */
    static Optional<Object> named(String name) throws ReflectiveOperationException {
        try {
            return Optional.of(Class.forName("sun.misc.Signal")
                    .getConstructor(String.class)
                    .newInstance(name));
        } catch (InvocationTargetException unknownSignal) {
            return Optional.empty();
        }
    }
}
