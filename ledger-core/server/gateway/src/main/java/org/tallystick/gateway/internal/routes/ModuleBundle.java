package org.tallystick.gateway.internal.routes;

import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bundles the block explorer's entry point with the modules that only it uses. One file compresses much better than dozens, and
 * needs one request. Each module keeps its own scope, as a function that returns its exports.
 *
 * <p>This is not a parser. It accepts named imports, and exported functions, classes and constants, at the start of a line. It
 * rejects every other form, and import cycles, since their semantics would change. Used once, by one thread.
 */
final class ModuleBundle {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import \\{([\\w\\s,]*)} from '(\\.[\\w./-]+)';$");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ((?:(?:async )?function|class|const) (\\w+))");
    private static final Pattern UNSUPPORTED = Pattern.compile("(?m)^(?:import|export) .*|\\bimport(?:\\(|\\.meta)");

    /** The only comment that remains in a module. It can import a type. */
    private static final Pattern TYPE_CAST = Pattern.compile("/\\*\\* @type .*?\\*/");

    private final Predicate<String> isServed;
    private final UnaryOperator<String> sources;
    private final StringBuilder imports = new StringBuilder();
    private final StringBuilder modules = new StringBuilder();
    private final Map<String, String> variablesByPath = new HashMap<>();
    private final Set<String> started = new HashSet<>();

    private ModuleBundle(Predicate<String> isServed, UnaryOperator<String> sources) {
        this.isServed = isServed;
        this.sources = sources;
    }

    /**
     * Returns the bundle. All paths start with a slash.
     *
     * @param entry the path of a module in the root folder, which exports nothing
     * @param isServed whether a module is a file of its own, which the bundle then imports
     * @param sources returns the code of a module, without comments
     * @throws IllegalStateException if a module cannot be bundled
     */
    static String of(String entry, Predicate<String> isServed, UnaryOperator<String> sources) {
        ModuleBundle bundle = new ModuleBundle(isServed, sources);
        String code = bundle.link(entry, sources.apply(entry));
        // The block hides the entry point's declarations from the other modules.
        return bundle.imports + bundle.modules.toString() + "{\n" + code + "}\n";
    }

    /** Replaces the imports of a module, after adding the modules that they name. */
    private String link(String path, String code) {
        String linked = IMPORT.matcher(code).replaceAll(found -> {
            String names = found.group(1).replaceAll("\\s+as\\s+", ":").replaceAll("\\s", "");
            String variable =
                    variableOf(URI.create(path).resolve(found.group(2)).getPath());
            return Matcher.quoteReplacement("const {" + names + "} = " + variable + ";");
        });
        Matcher unsupported = UNSUPPORTED.matcher(TYPE_CAST.matcher(linked).replaceAll(""));
        if (unsupported.find()) {
            throw new IllegalStateException(path + " cannot be bundled, because it has: " + unsupported.group());
        }
        return linked.replaceAll("(?m)^\n", "");
    }

    /** Returns the variable that holds a module's exports. */
    private String variableOf(String path) {
        if (variablesByPath.containsKey(path)) {
            return variablesByPath.get(path);
        } else if (!started.add(path)) {
            throw new IllegalStateException(path + " cannot be bundled, because it is part of an import cycle");
        }
        String variable = "$" + started.size();
        if (isServed.test(path)) {
            imports.append("import * as " + variable + " from '." + path + "';\n");
        } else {
            String source = sources.apply(path);
            List<String> exports = EXPORT.matcher(source)
                    .results()
                    .map(found -> found.group(2))
                    .toList();
            String code = link(path, EXPORT.matcher(source).replaceAll("$1"));
            modules.append("// " + path + "\nconst " + variable + " = (() => {\n" + code)
                    .append("return {" + String.join(",", exports) + "};\n})();\n");
        }
        variablesByPath.put(path, variable);
        return variable;
    }
}
