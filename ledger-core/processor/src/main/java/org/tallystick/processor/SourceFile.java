package org.tallystick.processor;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.Diagnostic;

/** A source file with a syntax tree for each line, which javac needs to print an error there. */
final class SourceFile {
    private final CompilationUnitTree unit;
    private final Trees trees;
    private final NavigableMap<Long, Tree> treeByLine = new TreeMap<>();
    private final Map<String, Long> lineByClass = new HashMap<>();
    private final Map<Long, Set<String>> errorsByLine = new TreeMap<>();

    SourceFile(CompilationUnitTree unit, Trees trees) {
        this.unit = unit;
        this.trees = trees;
        new TreeScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                if (tree != null) {
                    index(tree);
                }
                return super.scan(tree, null);
            }
        }.scan(unit.getTypeDecls(), null);
    }

    /** javac prints an error at a tree's operator or name, so a tree stands for a line only if it lies within that line. */
    private void index(Tree tree) {
        long start = trees.getSourcePositions().getStartPosition(unit, tree);
        long end = trees.getSourcePositions().getEndPosition(unit, tree);
        if (start == Diagnostic.NOPOS) {
            return;
        }
        long line = unit.getLineMap().getLineNumber(start);
        if (tree instanceof ClassTree type) {
            lineByClass.putIfAbsent(type.getSimpleName().toString(), line);
            treeByLine.putIfAbsent(line, tree);
        } else if (end != Diagnostic.NOPOS) {
            long lastLine = unit.getLineMap().getLineNumber(Math.max(start, end - 1));
            boolean endsWithItsName = tree instanceof MemberSelectTree; // a link in a chain of calls
            if (lastLine == line || endsWithItsName) {
                treeByLine.putIfAbsent(lastLine, tree);
            }
        }
    }

    /** Returns the simple name, such as {@code Shop.java}. */
    String name() {
        String path = unit.getSourceFile().getName();
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    /** Returns the length of the common prefix of two files' package names; greatest if they are equal. */
    int sharedPackageLength(SourceFile other) {
        int mismatch = Arrays.mismatch(packageName(), other.packageName());
        return mismatch < 0 ? Integer.MAX_VALUE : mismatch;
    }

    private char[] packageName() {
        return String.valueOf(unit.getPackageName()).toCharArray();
    }

    /** Adds an error at a line, or at the nearest line before it that has code. */
    void addAtLine(long line, String text) {
        Long nearest = treeByLine.floorKey(line);
        errorsByLine
                .computeIfAbsent(nearest == null ? treeByLine.firstKey() : nearest, first -> new LinkedHashSet<>())
                .add(text);
    }

    /** Adds an error at the declaration of a class, by its binary name. */
    void addAtClass(String name, String text) {
        String simpleName = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
        addAtLine(lineByClass.getOrDefault(simpleName, 0L), text);
    }

    /**
     * Prints the errors in source order. Those of one line are joined into one line of text: javac prints only one error for a
     * position, and puts its further lines below the source, where they are easily missed.
     */
    void printErrors() {
        errorsByLine.forEach((line, texts) ->
                trees.printMessage(Diagnostic.Kind.ERROR, String.join(". Also: ", texts), treeByLine.get(line), unit));
    }
}
