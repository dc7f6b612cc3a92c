package org.tallystick.processor;

import com.sun.source.util.JavacTask;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

/**
 * Checks every smart contract in a compilation as a node would, and reports each finding as an error at its source line. It
 * generates nothing, and claims no annotations. Annotate a contract with {@code @SuppressWarnings("tallystick")} to skip it.
 *
 * <p>It only installs a {@link ContractCheckListener}: the check needs class files, and a processor such as Lombok's can hide
 * the sources from those after it. With a compiler other than javac, it prints a note and checks nothing.
 */
@SupportedAnnotationTypes("*")
public final class ContractProcessor extends AbstractProcessor {
    /** Creates the processor; called by the compiler. */
    public ContractProcessor() {}

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        try {
            JavacTask.instance(environment).addTaskListener(new ContractCheckListener(environment));
        } catch (IllegalArgumentException | NoClassDefFoundError otherCompiler) {
            environment
                    .getMessager()
                    .printMessage(
                            Diagnostic.Kind.NOTE,
                            "Smart contracts are not checked, because this compiler does not offer javac's API");
        }
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        return false;
    }
}
