package org.tallystick.examples.municipality.certificates;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;

/** Plays a race on one thread. */
final class Interleaving {
    private Interleaving() {}

    /** The target, but a rival acts just before the n-th call of one of its methods, counted from 1. */
    static <T> T before(Class<T> type, T target, String methodName, int turn, Runnable rival) {
        AtomicInteger calls = new AtomicInteger();
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> {
            if (method.getName().equals(methodName) && calls.incrementAndGet() == turn) {
                rival.run();
            }
            try {
                return method.invoke(target, given);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }
}
