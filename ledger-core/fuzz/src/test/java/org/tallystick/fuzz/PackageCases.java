package org.tallystick.fuzz;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassWriter;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.fuzz.sample.Inventory;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.DebugInformation;
import org.tallystick.internal.code.InvalidCodeException;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.code.RequestNames;
import org.tallystick.internal.code.VersionRewriter;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.internal.common.codec.ContractCodeCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.schema.ContractSchema;

/**
 * Contract code: a jar, one class in a jar, and code as it is uploaded to a ledger. Accepted code is also instrumented,
 * loaded and rewritten. The documented rejection is an {@link InvalidCodeException}.
 */
final class PackageCases {
    /** Packaging loads the code twice, and the hooks of Jazzer multiply what that allocates. */
    private static final int MEBIBYTES = 256;

    private static final int MAJOR_VERSION_AT = 7;
    private static final int JAVA_21 = 65;
    private static final int MAX_NESTING = 16;

    private final ContractCode original = CodePackager.of(new Inventory());
    private final List<String> names = List.copyOf(original.classes().keySet());

    private PackageCases() {}

    static List<FuzzCase> all() throws IOException {
        PackageCases cases = new PackageCases();
        ContractCode code = cases.original;
        List<Bytes> classes = new ArrayList<>();
        for (Class<?> type :
                List.of(Inventory.class, Inventory.Item.class, Inventory.Grade.class, Inventory.Describe.class)) {
            classes.add(FuzzCase.withChoices(code.classes().get(type.getName()), cases.names.indexOf(type.getName())));
        }
        classes.add(FuzzCase.withChoices(
                withDeepestAnnotation(code.classes().get(Inventory.Item.class.getName())),
                cases.names.indexOf(Inventory.Item.class.getName())));
        byte[] newer = classes.get(0).toArray();
        newer[1 + MAJOR_VERSION_AT] = JAVA_21;
        return Stream.of(
                        FuzzCase.of(
                                "jar", List.of(jarOf(code.classes(), Deflater.BEST_COMPRESSION)), PackageCases::pack),
                        FuzzCase.of(
                                "class in a jar",
                                Stream.concat(classes.stream(), Stream.of(Bytes.wrap(newer)))
                                        .toList(),
                                input -> pack(jarOf(cases.withClass(input), Deflater.NO_COMPRESSION))),
                        FuzzCase.of("class in uploaded code", classes, input -> cases.review(cases.codeWith(input))),
                        FuzzCase.canonical(
                                "uploaded code",
                                List.of(cases.withoutClasses()),
                                ContractCode::encode,
                                ContractCodeCodec::decode))
                .map(each -> each.allocating(MEBIBYTES))
                .toList();
    }

    /** Adds an annotation at the nesting limit, which mutations of ordinary classes do not approach. */
    private static Bytes withDeepestAnnotation(Bytes classFile) {
        ClassWriter out = new ClassWriter(0);
        BoundedReader.of(classFile).accept(out, 0);
        String type = "La<".repeat(MAX_NESTING) + "La;" + ">;".repeat(MAX_NESTING);
        Deque<AnnotationVisitor> open = new ArrayDeque<>(List.of(out.visitAnnotation("LDeep;", true)));
        while (open.size() < MAX_NESTING) {
            open.push(open.element().visitAnnotation("value", "LDeep;"));
        }
        open.element().visitEnum("kind", type, "A");
        open.forEach(AnnotationVisitor::visitEnd);
        return Bytes.wrap(out.toByteArray());
    }

    private SortedMap<String, Bytes> withClass(Bytes input) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(input);
        SortedMap<String, Bytes> classes = new TreeMap<>(original.classes());
        classes.put(FuzzCase.choose(in, names), FuzzCase.rest(in));
        return classes;
    }

    private ContractCode codeWith(Bytes input) throws MalformedException {
        return new ContractCode(
                original.id(), 1, original.schema(), original.mainClass(), original.settings(), withClass(input));
    }

    private ContractCode withoutClasses() {
        SortedMap<String, Bytes> classes = new TreeMap<>(Map.of("A", Bytes.EMPTY, "b.B", Bytes.EMPTY));
        return new ContractCode(original.id(), 1, Bytes.EMPTY, "A", original.settings(), classes);
    }

    private static Bytes jarOf(SortedMap<String, Bytes> classes, int compression) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            jar.setLevel(compression);
            for (Map.Entry<String, Bytes> entry : classes.entrySet()) {
                jar.putNextEntry(new ZipEntry(entry.getKey().replace('.', '/') + ".class"));
                jar.write(entry.getValue().toArray());
            }
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static void pack(Bytes jar) throws MalformedException {
        try {
            CodePackager.ofJar(jar, Map.of());
        } catch (InvalidCodeException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    /** Does what a node does with proposed code, and then with released code. */
    private void review(ContractCode code) throws MalformedException {
        RequestNames.of(code, ContractSchema.parse(original.schema().toUtf8()));
        LoadedCode.describeSettings(code);
        List<String> problems = LoadedCode.problems(code);
        FuzzCase.rejectUnless(problems.isEmpty(), problems);
        try {
            LoadedCode.load(code);
            DebugInformation.isOnlyDifference(original, VersionRewriter.withVersion(code, 2));
        } catch (InvalidCodeException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }
}
