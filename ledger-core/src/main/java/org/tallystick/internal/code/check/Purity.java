package org.tallystick.internal.code.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.internal.code.check.Problems.SourceLocation;

/**
 * Purity analysis for code that the JDK may call any number of times: comparators, key extractors, {@code compareTo},
 * {@code equals}, {@code hashCode} and {@code toString}. Reading state would make its resource units JDK-dependent, and mutating an object would
 * do the same to its results. It must therefore be transitively pure.
 *
 * <p>The nodes of the call graph are methods, lambdas, and {@link #any} method with a certain name and descriptor.
 */
final class Purity {
    private static final String ADVICE =
            "do this beforehand, and compare plain values; a comparator, compareTo, equals, hashCode or "
                    + "toString reaches this line, and how often Java calls those depends on its version";

    private final Map<String, List<String>> callees = new HashMap<>();
    private final Map<String, Effect> firstEffects = new HashMap<>();
    private final Deque<String> mustBePure = new ArrayDeque<>(List.of(
            any(AllowList.key("compare", "(Ljava/lang/Object;Ljava/lang/Object;)I")),
            any(AllowList.key("compareTo", "(Ljava/lang/Object;)I")),
            any(AllowList.key("equals", "(Ljava/lang/Object;)Z")),
            any(MemberResolver.HASH_CODE),
            any(MemberResolver.TO_STRING)));
    private int lambdas;

    private record Effect(SourceLocation place, String what) {}

    /** Returns the call graph node for a method. */
    static String method(String owner, String member) {
        return owner + "." + member;
    }

    /** Returns the node representing all methods and lambdas that a virtual call may reach. */
    static String any(String member) {
        return "." + member;
    }

    /** A new node for a lambda or method reference. */
    String lambda() {
        return "lambda" + lambdas++;
    }

    void calls(String caller, String callee) {
        callees.computeIfAbsent(caller, key -> new ArrayList<>()).add(callee);
    }

    void effect(String node, SourceLocation place, String what) {
        firstEffects.putIfAbsent(node, new Effect(place, what));
    }

    void require(String node) {
        mustBePure.add(node);
    }

    /** Reports side effects that are reachable from code that must be pure. */
    void report(Problems problems) {
        Set<String> reached = new HashSet<>();
        while (!mustBePure.isEmpty()) {
            String node = mustBePure.remove();
            if (reached.add(node)) {
                mustBePure.addAll(callees.getOrDefault(node, List.of()));
                Effect effect = firstEffects.get(node);
                if (effect != null) {
                    problems.add(effect.place(), effect.what(), ADVICE);
                }
            }
        }
    }
}
