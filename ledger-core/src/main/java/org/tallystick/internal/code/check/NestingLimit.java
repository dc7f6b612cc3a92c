package org.tallystick.internal.code.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.TypeReference;

/**
 * Limits the depth of the recursive structures in a class file. ASM, the JVM and reflection read them by recursion, so without
 * a limit the size of a node's stack would decide whether a class loads. Nothing in this class recurses.
 *
 * <p>An instance checks one attribute. The layouts are those of section 4.7 of the JVM specification.
 */
final class NestingLimit {
    static final int MAX_DEPTH = 16;
    static final String ADVICE = "nest them less deeply";

    private static final String PRIMITIVES = "BCDFIJSZ";
    private static final int LOCAL_VARIABLE_RANGE_BYTES = 6;

    private final BoundedReader reader;
    private int position;

    /** An annotation or array whose values are being read. */
    private static final class Container {
        final boolean isAnnotation;
        int remaining;
        int previousTag;

        Container(boolean isAnnotation, int size) {
            this.isAnnotation = isAnnotation;
            this.remaining = size;
        }
    }

    private NestingLimit(BoundedReader reader, int position) {
        this.reader = reader;
        this.position = position;
    }

    /**
     * Checks the attribute whose content starts at an offset.
     *
     * @throws NestingException if it is nested too deeply; another {@link RuntimeException} if it is malformed
     */
    static void checkAttribute(BoundedReader reader, String name, int offset) {
        NestingLimit in = new NestingLimit(reader, offset);
        switch (name) {
            case "Signature" -> in.signature();
            case "RuntimeVisibleAnnotations", "RuntimeInvisibleAnnotations" -> in.annotations();
            case "RuntimeVisibleParameterAnnotations", "RuntimeInvisibleParameterAnnotations" ->
                in.parameterAnnotations();
            case "RuntimeVisibleTypeAnnotations", "RuntimeInvisibleTypeAnnotations" -> in.typeAnnotations();
            case "AnnotationDefault" -> in.defaultValue();
            case "BootstrapMethods" -> in.bootstrapMethods();
            default -> {}
        }
    }

    /** Returns the nodes of a directed graph at which a path of more than {@link #MAX_DEPTH} edges starts, as in a cycle. */
    static <T> Set<T> tooDeep(Map<T, List<T>> edges) {
        Set<T> starts = edges.keySet().stream()
                .filter(node -> !edges.get(node).isEmpty())
                .collect(Collectors.toSet());
        for (int length = 1; length <= MAX_DEPTH && !starts.isEmpty(); length++) {
            Set<T> shorter = starts;
            starts = shorter.stream()
                    .filter(node -> edges.get(node).stream().anyMatch(shorter::contains))
                    .collect(Collectors.toSet());
        }
        return starts;
    }

    static String describe(String structure) {
        return structure + " nested more than " + MAX_DEPTH + " deep";
    }

    /**
     * Counts type arguments, array dimensions and inner classes. A malformed signature must not hide its depth: ASM accepts
     * a {@code >} in a name, where it closes nothing.
     */
    private void signature() {
        String signature = reader.readText(position);
        position += 2;
        Deque<Integer> outerStarts = new ArrayDeque<>();
        int start = 0; // the depth at which the current type began
        int depth = 0;
        boolean isInName = false;
        for (int i = 0; i < signature.length(); i++) {
            char next = signature.charAt(i);
            if (next == '<') {
                outerStarts.push(start);
                start = ++depth;
                isInName = false;
            } else if (next == '>' && !isInName && !outerStarts.isEmpty()) {
                depth = start - 1;
                start = outerStarts.pop();
                isInName = !outerStarts.isEmpty();
            } else if (next == '[' || next == '.') {
                depth++;
            } else if (next == ';' || (!isInName && PRIMITIVES.indexOf(next) >= 0)) {
                depth = start;
                isInName = false;
            } else if (next == 'L' || next == 'T') {
                isInName = true;
            }
            if (depth > MAX_DEPTH) {
                throw new NestingException("types");
            }
        }
    }

    private void parameterAnnotations() {
        for (int parameters = u1(); parameters > 0; parameters--) {
            annotations();
        }
    }

    private void annotations() {
        for (int count = u2(); count > 0; count--) {
            values(annotationHeader());
        }
    }

    private void typeAnnotations() {
        for (int count = u2(); count > 0; count--) {
            skipTarget();
            skip(2 * u1()); // the type path
            values(annotationHeader());
        }
    }

    private void skipTarget() {
        int size = switch (u1()) {
            case TypeReference.FIELD, TypeReference.METHOD_RETURN, TypeReference.METHOD_RECEIVER -> 0;
            case TypeReference.CLASS_TYPE_PARAMETER,
                    TypeReference.METHOD_TYPE_PARAMETER,
                    TypeReference.METHOD_FORMAL_PARAMETER -> 1;
            case TypeReference.CAST,
                    TypeReference.CONSTRUCTOR_INVOCATION_TYPE_ARGUMENT,
                    TypeReference.METHOD_INVOCATION_TYPE_ARGUMENT,
                    TypeReference.CONSTRUCTOR_REFERENCE_TYPE_ARGUMENT,
                    TypeReference.METHOD_REFERENCE_TYPE_ARGUMENT -> 3;
            case TypeReference.LOCAL_VARIABLE, TypeReference.RESOURCE_VARIABLE -> LOCAL_VARIABLE_RANGE_BYTES * u2();
            default -> 2; // ASM rejects an unknown target
        };
        skip(size);
    }

    private void defaultValue() {
        Container content = value(u1());
        if (content != null) {
            values(content);
        }
    }

    private void values(Container outermost) {
        Deque<Container> open = new ArrayDeque<>(List.of(outermost));
        while (!open.isEmpty()) {
            if (open.size() > MAX_DEPTH) {
                throw new NestingException("annotations");
            } else if (open.element().remaining == 0) {
                open.pop();
            } else {
                Container content = value(nextTag(open.element()));
                if (content != null) {
                    open.push(content);
                }
            }
        }
    }

    /** ASM takes all values of an array to be like the first, so it would find other values in a mixed array. */
    private int nextTag(Container container) {
        skip(container.isAnnotation ? 2 : 0); // the element's name
        int tag = u1();
        if (!container.isAnnotation && container.previousTag != 0 && container.previousTag != tag) {
            throw new IllegalArgumentException("an annotation has an array of mixed values");
        }
        container.previousTag = tag;
        container.remaining--;
        return tag;
    }

    /** Reads a scalar and returns null, or reads the start of an annotation or array. */
    private Container value(int tag) {
        switch (tag) {
            case '@' -> {
                return annotationHeader();
            }
            case '[' -> {
                return new Container(false, u2());
            }
            case 'c' -> signature();
            case 'e' -> {
                signature();
                skip(2); // the constant's name
            }
            case 'B', 'C', 'D', 'F', 'I', 'J', 'S', 'Z', 's' -> skip(2);
            default -> throw new IllegalArgumentException("an annotation has a value of an unknown kind");
        }
        return null;
    }

    /** Reflection parses the types that an annotation names as generic signatures. */
    private Container annotationHeader() {
        signature();
        return new Container(true, u2());
    }

    /** The constants of a bootstrap method may be dynamic, and so have bootstrap methods of their own. */
    private void bootstrapMethods() {
        Map<Integer, List<Integer>> uses = new HashMap<>();
        int count = u2();
        for (int method = 0; method < count; method++) {
            List<Integer> used = new ArrayList<>(List.of(reader.bootstrapMethodOf(u2())));
            for (int arguments = u2(); arguments > 0; arguments--) {
                used.add(reader.bootstrapMethodOf(u2()));
            }
            uses.put(method, used);
        }
        if (!tooDeep(uses).isEmpty()) {
            throw new NestingException("dynamic constants");
        }
    }

    private int u1() {
        reader.spend(1);
        return reader.readByte(position++);
    }

    private int u2() {
        position += 2;
        return reader.readUnsignedShort(position - 2);
    }

    private void skip(int bytes) {
        position += bytes;
    }
}
