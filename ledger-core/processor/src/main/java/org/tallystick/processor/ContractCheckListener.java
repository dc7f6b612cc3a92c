package org.tallystick.processor;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;
import org.tallystick.contract.Contract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.Finding;

/** Checks the contracts of a compilation once javac has written all class files. Used by the compiler's thread only. */
final class ContractCheckListener implements TaskListener {
    private final ProcessingEnvironment environment;
    private final Trees trees;
    private final Map<CompilationUnitTree, SourceFile> sourceFiles = new LinkedHashMap<>();
    private final Map<String, SourceFile> sourceFileByClass = new TreeMap<>();
    private final Set<String> ungenerated = new HashSet<>();

    ContractCheckListener(ProcessingEnvironment environment) {
        this.environment = environment;
        this.trees = Trees.instance(environment);
    }

    @Override
    public void finished(TaskEvent event) {
        switch (event.getKind()) {
            case ANALYZE -> index(event);
            case GENERATE -> ungenerated.remove(nameOf(event.getTypeElement()));
            case COMPILATION -> {
                if (ungenerated.isEmpty()) { // otherwise javac has reported errors of its own
                    checkAll();
                }
            }
            default -> {}
        }
    }

    /** javac discards the syntax trees of a class when it generates it, so they are indexed before. */
    private void index(TaskEvent event) {
        TypeElement type = event.getTypeElement();
        if (type == null || type.getSimpleName().toString().endsWith("-info")) {
            return;
        }
        SourceFile file = sourceFiles.computeIfAbsent(event.getCompilationUnit(), unit -> new SourceFile(unit, trees));
        ungenerated.add(nameOf(type));
        addContracts(type, file);
    }

    private void addContracts(TypeElement type, SourceFile file) {
        SuppressWarnings suppressed = type.getAnnotation(SuppressWarnings.class);
        if (suppressed != null && List.of(suppressed.value()).contains("tallystick")) {
            return;
        }
        if (!type.getModifiers().contains(Modifier.ABSTRACT) && isContract(type.asType())) {
            sourceFileByClass.put(nameOf(type), file);
        }
        ElementFilter.typesIn(type.getEnclosedElements()).forEach(nested -> addContracts(nested, file));
    }

    private boolean isContract(TypeMirror type) {
        Types types = environment.getTypeUtils();
        return type.getKind() == TypeKind.DECLARED
                && (nameOf((TypeElement) types.asElement(type)).equals(Contract.class.getName())
                        || types.directSupertypes(type).stream().anyMatch(this::isContract));
    }

    private String nameOf(TypeElement type) {
        return type == null
                ? ""
                : environment.getElementUtils().getBinaryName(type).toString();
    }

    private void checkAll() {
        CompiledClasses classes = new CompiledClasses(environment);
        List<String> rejected = new ArrayList<>();
        for (String contract : sourceFileByClass.keySet()) {
            List<String> problems = CodePackager.findings(contract, classes);
            report(contract, problems);
            if (!problems.isEmpty()) {
                rejected.add(contract);
            }
        }
        sourceFiles.values().forEach(SourceFile::printErrors);
        rejected.forEach(classes::delete); // or the next build would take them for up to date, and succeed
    }

    /** A finding has only the simple name of its file. Among files of that name, the one nearest to the contract is chosen. */
    private void report(String contract, List<String> problems) {
        SourceFile own = sourceFileByClass.get(contract);
        for (String problem : problems) {
            Finding finding = Finding.parse(problem);
            sourceFiles.values().stream()
                    .filter(file -> file.name().equals(finding.file()))
                    .max(Comparator.comparingInt(file -> file.sharedPackageLength(own)))
                    .ifPresentOrElse(
                            file -> file.addAtLine(finding.line(), finding.text()),
                            () -> own.addAtClass(contract, problem));
        }
    }
}
