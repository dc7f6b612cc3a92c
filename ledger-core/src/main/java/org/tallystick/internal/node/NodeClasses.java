package org.tallystick.internal.node;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.tallystick.contract.RecordGroups;
import org.tallystick.internal.common.builtin.BuiltInType;
import org.tallystick.internal.common.runtime.Preloader;

/** Loads and verifies the classes that every node needs, ahead of the thread that opens it. */
public final class NodeClasses {
    private static final String LIBRARY_PREFIX = "org.tallystick.";

    private NodeClasses() {}

    /** Starts loading the built-in contracts and the node's components. It runs none of their initialisers. */
    public static void preload(Preloader preloader) {
        List<BuiltInType<?>> contracts = BuiltInType.all();
        preloader.start("contracts", () -> contracts.forEach(contract -> link(withRecords(contract.type()))));
        preloader.start("node", () -> link(List.of(LedgerNode.class, NodeFactory.class)));
    }

    /** Starts Java's verification of Bouncy Castle's signed jar, and the computation of the tables for Ed25519. */
    public static void preloadBouncyCastle(Preloader preloader) {
        preloader.start("bouncy-castle", () -> Ed25519.precompute()); // a method reference would load it on this thread
    }

    private static List<Class<?>> withRecords(Class<?> contract) {
        List<Class<?>> groups = new ArrayList<>(List.of(contract));
        RecordGroups further = contract.getDeclaredAnnotation(RecordGroups.class);
        if (further != null) {
            groups.addAll(List.of(further.value()));
        }
        List<Class<?>> classes = new ArrayList<>(groups);
        groups.forEach(group -> classes.addAll(List.of(group.getDeclaredClasses())));
        return classes;
    }

    /** Links classes and, transitively, the types of their fields. Those approximate the objects that a node consists of. */
    private static void link(List<Class<?>> roots) {
        Set<Class<?>> seen = new HashSet<>(roots);
        Deque<Class<?>> queue = new ArrayDeque<>(roots);
        while (!queue.isEmpty()) {
            for (Field field : queue.remove().getDeclaredFields()) { // links the class
                if (field.getType().getName().startsWith(LIBRARY_PREFIX) && seen.add(field.getType())) {
                    queue.add(field.getType());
                }
            }
        }
    }
}
