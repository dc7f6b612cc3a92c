package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.contract.Contract;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;

/** What a node makes of code that anyone may have put together. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LoadedCodeTest {
    private static final Compiled CLASSES = Compiled.of("""
            final class Plain extends RecordContract {
                record Ask() implements Query<Long> {}
                Plain() {
                    super("shop", 1);
                    query(Ask.class, (ask, state) -> work(3));
                }
                static long work(long rounds) {
                    long sum = 0;
                    for (long i = 0; i < rounds; i++) {
                        sum += i;
                    }
                    return sum;
                }
            }
            final class LoopInConstructor extends RecordContract {
                LoopInConstructor() { super("shop", 1); while (version() > 0) {} }
            }
            final class LoopInInitialiser extends RecordContract {
                static final long NEVER = Plain.work(Long.MAX_VALUE);
                LoopInInitialiser() { super("shop", 1); }
            }
            final class RecursionInUnusedClass extends RecordContract {
                static final class Unused { static final long NEVER = down(); static long down() { return down(); } }
                RecursionInUnusedClass() { super("shop", 1); }
            }
            final class Throwing extends RecordContract {
                Throwing() { super("shop", 1); throw new IllegalStateException("not today"); }
            }
            final class Impostor extends RecordContract {
                Impostor() {
                    super("shop", 1);
                    voidCall(org.tallystick.contract.token.TokenContract.Transfer.class, (transfer, context) -> {});
                }
            }
            final class Ordinary extends RecordContract {
                record Ask() implements Query<Long> {}
                interface Texts { default long length(List<String> all) { return all.stream().mapToLong(String::length).sum(); } }
                record Counter() implements Texts {}
                Ordinary() {
                    super("shop", 1);
                    query(Ask.class, (ask, state) -> {
                        Map<Long, String> byNumber = new TreeMap<>();
                        for (long i = 0; byNumber.size() < 1_000; i++) {
                            try {
                                byNumber.put(i, "number " + 1_000 / (i % 100));
                            } catch (ArithmeticException e) {
                                byNumber.put(i, "");
                            }
                        }
                        List<String> texts = new ArrayList<>();
                        byNumber.values().forEach(texts::add);
                        texts.sort(Comparator.comparing(String::length));
                        return new Counter().length(texts.stream().filter(texts::contains).toList());
                    });
                }
            }
            final class Raw implements Contract<Bytes> {
                public ContractId id() { return new ContractId("raw"); }
                public int version() { return 3; }
                public Bytes decode(Bytes call) { return call; }
                public Bytes execute(Bytes call, CallContext context) { return call; }
            }
            final class Rich extends RecordContract {
                enum Kind { A, B }
                sealed interface Shape { record Dot(Kind kind) implements Shape {} }
                @Personal("short") record Note(String text) {}
                record Agree(long number, java.time.Instant validUntil) implements Statement {
                    public Optional<AccountId> submitter() { return Optional.empty(); }
                }
                record Keep(Attachment<Note> note, Signed<Agree> agree) implements Call<Void> {}
                record Ask(Shape shape) implements Query<Long> {}
                record No(Kind kind) implements Reason {}
                Rich() {
                    super("rich", 1);
                    voidCall(Keep.class, (keep, context) -> {});
                    query(Ask.class, (ask, state) -> {
                        require(ask.shape().equals(new Shape.Dot(Kind.A)), new No(Kind.B));
                        return Plain.work(Long.MAX_VALUE);
                    });
                }
            }
            """);
    private static final ContractCode PLAIN = CLASSES.code("Plain");
    private static final Bytes ASK = Bytes.utf8("Ask\0");

    private static Bytes ask(Contract<?> contract, Bytes query) throws Exception {
        return ExecutionLimiter.forQuery().run(() -> contract.query(query, key -> Optional.empty()));
    }

    private static void assertRejected(ContractCode code, String problem) {
        assertThatExceptionOfType(InvalidCodeException.class)
                .isThrownBy(() -> LoadedCode.load(code))
                .withMessageContaining(problem);
    }

    /** {@link #PLAIN} with other instructions in {@code work}. */
    private static ContractCode withWork(int maxLocals, Consumer<MethodVisitor> body) {
        ClassWriter out = new ClassWriter(0);
        ClassVisitor replacing = new ClassVisitor(Opcodes.ASM9, out) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
                if (!name.equals("work")) {
                    return method;
                }
                method.visitCode();
                body.accept(method);
                method.visitMaxs(2, maxLocals);
                return null;
            }
        };
        new ClassReader(PLAIN.classes().get("shop.Plain").toArray()).accept(replacing, 0);
        SortedMap<String, Bytes> classes = new TreeMap<>(PLAIN.classes());
        classes.put("shop.Plain", Bytes.wrap(out.toByteArray()));
        return new ContractCode(PLAIN.id(), 1, PLAIN.schema(), PLAIN.mainClass(), Bytes.EMPTY, classes);
    }

    @ParameterizedTest
    @CsvSource({
        "LoopInConstructor, takes more than",
        "LoopInInitialiser, takes more than",
        "RecursionInUnusedClass, nests more than",
        "Throwing, its constructor throws java.lang.IllegalStateException: not today",
        "Impostor, belongs to a built-in contract"
    })
    void whatGoesWrongInConstructionIsToldAndRunsOnlyOnLoading(String name, String problem) {
        String main = "shop." + name;
        ContractCode code = new ContractCode(
                PLAIN.id(),
                1,
                Bytes.EMPTY,
                main,
                Bytes.EMPTY,
                ClassClosure.of(main, ContractJar.read(CLASSES.jar())::find));

        assertThat(LoadedCode.problems(code)).isEmpty();
        assertRejected(code, problem);
    }

    @Test
    void initialisersThatOnlyReadOneAnotherCountInTheDepth() {
        StringBuilder source = new StringBuilder("""
                final class Chain extends RecordContract { Chain() { super("shop", 1); Object first = Link0.NEXT; } }
                class Link40 { static final Object NEXT = null; }
                """);
        for (int i = 0; i < 40; i++) {
            source.append("class Link" + i + " { static final Object NEXT = Link" + (i + 1) + ".NEXT; }");
        }

        assertThatExceptionOfType(InvalidCodeException.class)
                .isThrownBy(() -> Compiled.of(source.toString()).code("Chain"))
                .withMessageContaining("nests more than");
    }

    @Test
    void aFewRecordsWithMillionsOfPartsAreRejected() {
        StringBuilder source = new StringBuilder("""
                final class Wide extends RecordContract { Wide() { super("shop", 1); value("all", Part0.class); } }
                record Part6(boolean set) {}
                """);
        for (int i = 0; i < 6; i++) {
            String type = "Part" + (i + 1);
            source.append(IntStream.range(0, 30)
                    .mapToObj(field -> type + " f" + field)
                    .collect(Collectors.joining(", ", "record Part" + i + "(", ") {}")));
        }

        assertThatExceptionOfType(InvalidCodeException.class)
                .isThrownBy(() -> Compiled.of(source.toString()).code("Wide"))
                .withMessageContaining("when expanded, the records have more than");
    }

    @Test
    void ordinaryWorkOnAThousandEntriesStaysWithinExecutionLimits() throws Exception {
        Bytes answer = ask(LoadedCode.load(CLASSES.code("Ordinary")), ASK);

        assertThat(CanonicalReader.of(answer).i64("length")).isEqualTo(10 * (11 + 9 * 10 + 89 * 9));
    }

    @Test
    void codeMustBeWhatItIsDeclaredAs() {
        Bytes schema = PLAIN.schema();
        Bytes otherSchema = Bytes.utf8(schema.toUtf8().replace("Ask", "Tell"));
        String main = PLAIN.mainClass();

        assertRejected(
                new ContractCode(new ContractId("x"), 1, schema, main, Bytes.EMPTY, PLAIN.classes()), "declared as");
        assertRejected(new ContractCode(PLAIN.id(), 2, schema, main, Bytes.EMPTY, PLAIN.classes()), "declared as");
        assertRejected(new ContractCode(PLAIN.id(), 1, schema, main, ASK, PLAIN.classes()), "settings differ");
        assertRejected(
                new ContractCode(PLAIN.id(), 1, otherSchema, main, Bytes.EMPTY, PLAIN.classes()),
                "do not match the declared schema");
        assertRejected(
                new ContractCode(PLAIN.id(), 1, schema, "shop.Plain$Ask", Bytes.EMPTY, PLAIN.classes()),
                "not a contract");
    }

    @Test
    void aContractWithoutRecordsTellsItsNameOutsideAScope() {
        ContractCode code = CLASSES.code("Raw");
        Contract<?> raw = LoadedCode.load(code);

        assertThat(raw.id().name() + raw.version()).isEqualTo("raw3");
        assertThat(CodePackager.of(raw)).isEqualTo(code);
    }

    @Test
    void aHandlerThatCoversItselfCannotKeepAStop() {
        ContractCode code = withWork(2, method -> {
            Label start = new Label();
            Label handler = new Label();
            Label end = new Label();
            method.visitTryCatchBlock(start, end, handler, null);
            method.visitLabel(start);
            method.visitInsn(Opcodes.ACONST_NULL);
            method.visitInsn(Opcodes.ATHROW);
            method.visitLabel(handler);
            method.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Throwable"});
            method.visitInsn(Opcodes.ATHROW);
            method.visitLabel(end);
        });

        assertThatExceptionOfType(ExecutionLimitError.class).isThrownBy(() -> ask(LoadedCode.load(code), ASK));
    }

    @Test
    void aSwitchThatJumpsBackIsALoop() {
        ContractCode code = withWork(2, method -> {
            Label start = new Label();
            method.visitLabel(start);
            method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            method.visitInsn(Opcodes.ICONST_0);
            method.visitTableSwitchInsn(0, 0, start, start);
        });

        assertThatExceptionOfType(ExecutionLimitError.class).isThrownBy(() -> ask(LoadedCode.load(code), ASK));
    }

    @Test
    void aMethodCannotReachTheLimitersVariables() {
        ContractCode code = withWork(2, method -> {
            method.visitInsn(Opcodes.ICONST_0);
            method.visitVarInsn(Opcodes.ISTORE, 3);
            method.visitInsn(Opcodes.LCONST_0);
            method.visitInsn(Opcodes.LRETURN);
        });

        assertRejected(code, "more variables than it declares");
    }

    @Test
    void aClassThatFailsVerificationIsRejectedBeforeAnythingRuns() {
        ContractCode code = withWork(2, method -> {
            method.visitInsn(Opcodes.ICONST_0);
            method.visitInsn(Opcodes.IRETURN);
        });

        assertThat(LoadedCode.problems(code)).singleElement().asString().contains("VerifyError");
        assertRejected(code, "the JVM rejects a class");
    }

    @Test
    void aMethodThatIsTooLargeOnceInstrumentedIsRejectedBeforeAnythingRuns() {
        ContractCode code = withWork(2, method -> {
            for (int i = 0; i < 5_000; i++) {
                method.visitInsn(Opcodes.ICONST_1);
                method.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_LONG);
                method.visitInsn(Opcodes.POP);
            }
            method.visitInsn(Opcodes.LCONST_0);
            method.visitInsn(Opcodes.LRETURN);
        });

        assertThat(LoadedCode.problems(code))
                .containsExactly(
                        "the method shop.Plain.work is too large after instrumentation; split it into smaller ones");
    }

    @Test
    void anIteratorIsDecoratedOnlyInCodeThatRemovesThroughOne() {
        String source = "class Shop extends RecordContract { Shop() { super(\"shop\", 1); }"
                + " static void loop(List<Long> items) { for (long item : items) {} } } ";
        String removing = source.replace("{}", "{ new Remover(); }")
                + "class Remover { java.util.function.Consumer<Iterator<?>> remove = Iterator::remove; }";

        assertThat(instrumentedShop(source)).doesNotContain("limiter/Replacements");
        assertThat(instrumentedShop(removing)).contains("limiter/Replacements");
    }

    private static String instrumentedShop(String source) {
        byte[] file =
                ClassInstrumenter.instrument(Compiled.of(source).code("Shop")).get("shop.Shop");
        return new String(file, StandardCharsets.ISO_8859_1);
    }

    /** Reflection reads the defaults and meta-annotations of an annotation type, and then those of the types in them. */
    @Test
    void annotationTypesCannotFormAChain() {
        ClassWriter link = new ClassWriter(0);
        int access = Opcodes.ACC_ANNOTATION | Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT;
        link.visit(Opcodes.V17, access, "shop/Link", null, "java/lang/Object", null);
        AnnotationVisitor retention = link.visitAnnotation("Ljava/lang/annotation/Retention;", true);
        retention.visitAnnotation("value", "Lshop/Next;").visitEnd();
        retention.visitEnd();
        link.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT, "value", "()I", null, null)
                .visitAnnotationDefault()
                .visitAnnotation(null, "Lshop/Next;")
                .visitEnd();
        SortedMap<String, Bytes> classes = new TreeMap<>(PLAIN.classes());
        classes.put("shop.Link", Bytes.wrap(link.toByteArray()));
        ContractCode code =
                new ContractCode(PLAIN.id(), 1, PLAIN.schema(), PLAIN.mainClass(), PLAIN.settings(), classes);

        assertThat(new String(ClassInstrumenter.instrument(code).get("shop.Link"), StandardCharsets.ISO_8859_1))
                .doesNotContain("shop/Next");
    }

    /** A debugger finds a line by the one table, and the variables that it shows there by the other. */
    @Test
    void linesAndVariablesStayAsTheCompilerWroteThem() {
        Bytes original = PLAIN.classes().get("shop.Plain");
        byte[] instrumented = ClassInstrumenter.instrument(PLAIN).get("shop.Plain");

        assertThat(debugInformation(instrumented))
                .isEqualTo(debugInformation(original.toArray()))
                .contains("source Shop.java", "line 8 of work, at its start", "rounds of work, from its start");
    }

    private static List<String> debugInformation(byte[] classFile) {
        List<String> found = new ArrayList<>();
        ClassReader reader = new ClassReader(classFile) {
            @Override
            protected Label readLabel(int offset, Label[] labels) {
                Label label = super.readLabel(offset, labels);
                label.info = offset == 0;
                return label;
            }
        };
        ClassVisitor collecting = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public void visitSource(String source, String debug) {
                found.add("source " + source);
            }

            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                return new MethodVisitor(api) {
                    @Override
                    public void visitLineNumber(int line, Label start) {
                        found.add("line " + line + " of " + name + ((Boolean) start.info ? ", at its start" : ""));
                    }

                    @Override
                    public void visitLocalVariable(
                            String variable, String of, String generic, Label from, Label to, int at) {
                        found.add(variable + " of " + name + ((Boolean) from.info ? ", from its start" : ""));
                    }
                };
            }
        };
        reader.accept(collecting, 0);
        return found;
    }

    @Test
    void noLoaderStaysBehindThoughItsStopIsRemembered() throws Exception {
        ContractCode rich = CLASSES.code("Rich");
        List<Throwable> remembered = new ArrayList<>();
        List<Reference<ClassLoader>> loaders = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            loaders.add(useOnce(rich, remembered));
        }
        useOnce(rich, remembered); // Java 17 keeps the last type for which it adapted some method handles of its own

        for (int i = 0; i < 5 && loaders.stream().anyMatch(loader -> !loader.refersTo(null)); i++) {
            System.gc();
        }

        assertThat(loaders).allMatch(loader -> loader.refersTo(null));
        assertThat(remembered).hasOnlyElementsOfType(ExecutionLimitError.class);
    }

    private static Reference<ClassLoader> useOnce(ContractCode rich, List<Throwable> remembered) {
        Contract<?> contract = LoadedCode.load(rich);
        assertThat(catchThrowable(() -> ask(contract, Bytes.utf8("Ask\0Dot\0\1"))))
                .hasMessage("No[kind=B]");
        remembered.add(catchThrowable(() -> ask(contract, Bytes.utf8("Ask\0Dot\0\0"))));
        return new WeakReference<>(contract.getClass().getClassLoader());
    }
}
