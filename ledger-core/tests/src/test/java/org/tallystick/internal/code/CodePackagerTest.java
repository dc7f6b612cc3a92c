package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.contract.Contract;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.samples.Hazards;
import org.tallystick.testkit.Allocation;

/** What goes into the code of a version, and so into its hash. */
class CodePackagerTest {
    private static final String SHOP = """
            final class Outer {
                static long now() { return System.nanoTime() + %d; }
                static final class Inner {
                    static final class Shop extends RecordContract {
                        record Sells(@MaxBytes(8) String kind) implements Query<Boolean> {}
                        record Stock() implements Query<List<Optional<Item>>> {}
                        record NeverEmitted() implements Event {}
                        Shop() {
                            super("shop", 1);
                            query(Sells.class, (sells, state) -> sells(Kind.BOOK, sells.kind()));
                            query(Stock.class, (stock, state) -> List.of());
                        }
                        static boolean sells(Kind kind, String name) { return Sibling.of(name).contains(%s); }
                    }
                }
                private static final class Sibling { private static List<Object> of(String name) { return List.of(name); } }
            }
            enum Kind { BOOK }
            @Foreign record Item(long number) {}
            @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) @interface Foreign {}
            final class Unrelated {}
            """;
    private static final Compiled ONE_SHOP = Compiled.of(SHOP.formatted(1, "kind"));
    private static final Compiled FEES = Compiled.of("""
            final class Fee extends RecordContract {
                record Settings(long cents) {}
                record Ask() implements Query<Long> {}
                Fee() { this(new Settings(1)); }
                Fee(Settings settings) {
                    super("fee", 1, settings);
                    long cents = settings.cents();
                    query(Ask.class, (ask, state) -> cents);
                }
            }
            final class Captures extends RecordContract { Captures(long cents) { super("fee", 1); } }
            final class Forgets extends RecordContract {
                Forgets() { this(new Fee.Settings(1)); }
                Forgets(Fee.Settings settings) { super("fee", 1); }
            }
            final class TwoWays extends RecordContract {
                TwoWays() { super("fee", 1, new Fee.Settings(1)); }
                TwoWays(Fee.Settings settings) { super("fee", 1, settings); }
            }
            final class NoDefault extends RecordContract {
                NoDefault(Fee.Settings settings) { super("fee", 1, settings); }
            }
            final class Graded extends RecordContract {
                enum Grade { LOW, HIGH }
                record Settings(Grade grade) {}
                Graded(Settings settings) { super("fee", 1, settings); }
            }
            """);

    private static void assertRejected(ThrowingCallable packaging, String problem) {
        assertThatExceptionOfType(InvalidCodeException.class)
                .isThrownBy(packaging)
                .withMessageContaining(problem);
    }

    private static ContractCode fee(String name, String settings) {
        return CodePackager.ofJar(ContractJar.read(FEES.jar()), name, Optional.of(settings));
    }

    private static Bytes ask(ContractCode code, String query) throws Exception {
        Contract<?> contract = LoadedCode.load(code);
        return ExecutionLimiter.forQuery().run(() -> contract.query(Bytes.utf8(query), key -> Optional.empty()));
    }

    private static Bytes shopWith(String path, Bytes content) {
        Map<String, Bytes> entries = new TreeMap<>(ONE_SHOP.entries());
        entries.put(path, content);
        return Compiled.zip(entries);
    }

    private static Contract<?> newShop(ClassLoader loader) throws Exception {
        var constructor = loader.loadClass("shop.Outer$Inner$Shop").getDeclaredConstructor();
        constructor.setAccessible(true);
        return (Contract<?>) constructor.newInstance();
    }

    @Test
    void aRecordGroupIsPackagedAndGivesTheSameSchemaAsNestedRecords() {
        String records = """
                record Ask() implements Query<Long> {}
                record NeverEmitted() implements Event {}
                record NeverThrown() implements Reason {}
                """;
        Compiled shops = Compiled.of("""
                final class Nested extends RecordContract {
                    %s
                    Nested() { super("shop", 1); query(Ask.class, (ask, state) -> 1L); }
                }
                final class Sales { %s }
                @RecordGroups({Sales.class, Sales.class}) final class Grouped extends RecordContract {
                    Grouped() { super("shop", 1); query(Sales.Ask.class, (ask, state) -> 1L); }
                }
                """.formatted(records, records));

        ContractCode grouped = shops.code("Grouped");

        assertThat(grouped.classes()).containsKeys("shop.Sales$NeverEmitted", "shop.Sales$NeverThrown");
        assertThat(grouped.schema()).isEqualTo(shops.code("Nested").schema());
    }

    @Test
    void aRecordGroupIsInTheContractsPackageAndItsCallsHaveHandlers() {
        Compiled shops = Compiled.of("""
                final class Sales { record Sell() implements Call<Void> {} }
                @RecordGroups(Sales.class) final class Unhandled extends RecordContract {
                    Unhandled() { super("shop", 1); }
                }
                @RecordGroups(Deposit.class) final class OfLibrary extends RecordContract {
                    OfLibrary() { super("shop", 1); }
                }
                """);

        assertRejected(() -> shops.code("Unhandled"), "Sell has no handler");
        assertRejected(() -> shops.code("OfLibrary"), "must be in the package of shop.OfLibrary");
    }

    @Test
    void takesWhatIsUsedOrDeclaredAndOnlyStubsOfWhatEncloses() {
        ContractCode code = ONE_SHOP.code("Shop");

        assertThat(code.classes().keySet())
                .containsExactly(
                        "shop.Item",
                        "shop.Kind",
                        "shop.Outer",
                        "shop.Outer$Inner",
                        "shop.Outer$Inner$Shop",
                        "shop.Outer$Inner$Shop$NeverEmitted",
                        "shop.Outer$Inner$Shop$Sells",
                        "shop.Outer$Inner$Shop$Stock",
                        "shop.Outer$Sibling");
        assertThat(code.classes().get("shop.Item")).isEqualTo(ONE_SHOP.entries().get("shop/Item.class"));
        assertThat(Compiled.of(SHOP.formatted(2, "kind")).code("Shop").hash()).isEqualTo(code.hash());
    }

    @Test
    void codeThatBehavesDifferentlyHasAnotherHash() throws Exception {
        ContractCode byConstant = ONE_SHOP.code("Shop");
        ContractCode byName =
                Compiled.of(SHOP.formatted(1, "String.valueOf(kind)")).code("Shop");

        assertThat(ask(byConstant, "Sells\0BOOK\0")).isNotEqualTo(ask(byName, "Sells\0BOOK\0"));
        assertThat(byConstant.hash()).isNotEqualTo(byName.hash());
    }

    @Test
    void aSettingThatALambdaCapturesIsPartOfTheHash() throws Exception {
        ContractCode cheap = FEES.code("Fee");
        ContractCode dear = fee("shop.Fee", "{\"cents\": 999}");

        assertThat(cheap).isEqualTo(fee("Fee", "{\"cents\": \"1\"}"));
        assertThat(cheap.hash()).isNotEqualTo(dear.hash());
        assertThat(ask(dear, "Ask\0").toHex()).endsWith("03e7");
        assertThat(LoadedCode.describeSettings(dear)).get().asString().contains("cents", "999");
    }

    @Test
    void settingsWithAnEnumAreShownWithoutRunningIt() {
        assertThat(LoadedCode.describeSettings(fee("Graded", "{\"grade\": \"HIGH\"}")))
                .contains("Settings[grade=HIGH]");
    }

    @Test
    void anEnumThatDeclaresItsConstantsInAnotherOrderThanItMakesThemIsRejected() {
        ContractCode code = fee("Graded", "{\"grade\": \"HIGH\"}");
        ClassWriter forged = new ClassWriter(0);
        ClassVisitor swapper = new ClassVisitor(Opcodes.ASM9, forged) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                String other = Map.of("LOW", "HIGH", "HIGH", "LOW").getOrDefault(name, name);
                return super.visitField(access, other, descriptor, signature, value);
            }
        };
        SortedMap<String, Bytes> classes = new TreeMap<>(code.classes());
        new ClassReader(classes.get("shop.Graded$Grade").toArray()).accept(swapper, 0);
        classes.put("shop.Graded$Grade", Bytes.wrap(forged.toByteArray()));
        ContractCode lying =
                new ContractCode(code.id(), code.version(), code.schema(), code.mainClass(), code.settings(), classes);

        assertRejected(() -> LoadedCode.load(lying), "other constants than its class declares");
    }

    @ParameterizedTest
    @CsvSource({
        "Captures, Put what it is configured with in a record Settings",
        "Forgets, must pass its settings on",
        "TwoWays, must do nothing but call the other",
        "NoDefault, 'it needs settings, with the fields [cents]'",
        "Missing, must name exactly one of its contracts"
    })
    void nothingButSettingsConfiguresAContract(String name, String problem) {
        assertRejected(() -> FEES.code(name), problem);
    }

    @Test
    void wrongSettingsAreNamed() {
        assertRejected(() -> fee("Fee", "{\"euros\": 1}"), "has only the fields [cents]");
        assertRejected(() -> CodePackager.ofJar(ONE_SHOP.jar(), Map.of("Shop", "{}")), "it takes no settings");
        assertRejected(() -> CodePackager.ofJar(ONE_SHOP.jar(), Map.of("Fee", "{}")), "there are settings for [Fee]");
    }

    @Test
    void theCodeIsTheSameWhereverTheClassesLie(@TempDir Path folder) throws Exception {
        ContractCode code = ONE_SHOP.code("Shop");
        Path jar = Files.write(folder.resolve("shop.jar"), ONE_SHOP.jar().toArray());
        Files.createDirectories(folder.resolve("classes/shop"));
        for (Map.Entry<String, Bytes> entry : ONE_SHOP.entries().entrySet()) {
            Files.write(
                    folder.resolve("classes").resolve(entry.getKey()),
                    entry.getValue().toArray());
        }
        ClassLoader parent = getClass().getClassLoader();
        Configuration modules =
                ModuleLayer.boot().configuration().resolve(ModuleFinder.of(jar), ModuleFinder.of(), Set.of("shop"));
        Contract<?> inModule = newShop(
                ModuleLayer.boot().defineModulesWithOneLoader(modules, parent).findLoader("shop"));

        assertThat(inModule.getClass().getModule().isNamed()).isTrue();
        assertThat(CodePackager.of(inModule)).isEqualTo(code);
        for (Path place : List.of(jar, folder.resolve("classes"))) {
            try (URLClassLoader loader =
                    new URLClassLoader(new URL[] {place.toUri().toURL()}, parent)) {
                assertThat(CodePackager.of(newShop(loader))).isEqualTo(code);
            }
        }
    }

    @Test
    void anApplicationOfSpringBootHasItsClassesInAFolderAndInLibraries() {
        Map<String, Bytes> entries = new TreeMap<>();
        ONE_SHOP.entries().forEach((path, classFile) -> entries.put("BOOT-INF/classes/" + path, classFile));
        Bytes item = entries.remove("BOOT-INF/classes/shop/Item.class");
        assertRejected(() -> CodePackager.ofJar(Compiled.zip(entries), Map.of()), "the class file of shop.Item, which");

        entries.put("BOOT-INF/lib/items.jar", Compiled.zip(Map.of("shop/Item.class", item)));

        assertThat(CodePackager.ofJar(Compiled.zip(entries), Map.of())).containsExactly(ONE_SHOP.code("Shop"));
    }

    @Test
    void packagingAgainCostsNothing() {
        assertThat(CodePackager.of(new Hazards())).isSameAs(CodePackager.of(new Hazards()));
    }

    @Test
    void aJarThatIsNotClearAboutAClassIsRejected() {
        Bytes item = ONE_SHOP.entries().get("shop/Item.class");
        String twice = new String(shopWith("shop/Itex.class", item).toArray(), StandardCharsets.ISO_8859_1)
                .replace("shop/Itex", "shop/Item");

        assertRejected(
                () -> ContractJar.read(Bytes.wrap(twice.getBytes(StandardCharsets.ISO_8859_1))), "shop.Item twice");
        assertJarRejected(shopWith("META-INF/versions/21/shop/Item.class", item), "the same classes on every JDK");
        assertJarRejected(shopWith("shop/Kind.class", item), "holds the class shop/Item");
        assertJarRejected(shopWith("shop/Kind.class", Bytes.utf8("no class")), "malformed");
        assertJarRejected(shopWith("shop/Kind.class", Bytes.wrap(new byte[2 << 20])), "has more than 1048576 bytes");
        assertJarRejected(Bytes.utf8("no jar"), "it is not a jar");
        assertJarRejected(ONE_SHOP.jar().slice(0, 100), "it is corrupt");
        assertJarRejected(Compiled.zip(Map.of("shop/Item.class", item)), "none of its classes");
    }

    /** The first is read as it is, the second is converted to Java 17 first. */
    @ParameterizedTest
    @ValueSource(ints = {Opcodes.V17, Opcodes.V21})
    void theLengthOfAnAttributeIsNotTrusted(int version) {
        ClassWriter out = new ClassWriter(0);
        out.visit(version, 0, "shop/Kind", null, "java/lang/Object", null);
        out.visitSource("Kind.java", null);
        byte[] file = out.toByteArray();
        ByteBuffer.wrap(file, file.length - 8, 6) // the last attribute gets an unknown name
                .putShort((short) out.newUTF8("Kind.java"))
                .putInt(Integer.MAX_VALUE);

        assertJarRejected(shopWith("shop/Kind.class", Bytes.wrap(file)), "malformed");
    }

    @Test
    void anUnknownTypeInAClassFileIsRejected() {
        ClassWriter out = new ClassWriter(0);
        out.visit(Opcodes.V17, 0, "shop/Kind", null, "java/lang/Object", null);
        out.visitAnnotation("()V", true).visitEnd();

        assertJarRejected(shopWith("shop/Kind.class", Bytes.wrap(out.toByteArray())), "malformed");
    }

    @Test
    void aClassWithManyInterfacesIsNotSearchedAgainForEachSubclass() {
        Map<String, Bytes> entries = new TreeMap<>(ONE_SHOP.entries());
        entries.put("Base.class", emptyClass("Base", "java/lang/Object", Collections.nCopies(60_000, "I")));
        for (int i = 0; i < 200; i++) {
            entries.put("C" + i + ".class", emptyClass("C" + i, "Base", List.of()));
        }
        Bytes jar = Compiled.zip(entries);

        assertThat(Allocation.during(() -> ContractJar.read(jar))).isLessThan(32 << 20);
    }

    private static Bytes emptyClass(String name, String parent, List<String> interfaces) {
        ClassWriter out = new ClassWriter(0);
        out.visit(Opcodes.V17, 0, name, null, parent, interfaces.toArray(String[]::new));
        return Bytes.wrap(out.toByteArray());
    }

    private static void assertJarRejected(Bytes jar, String problem) {
        assertRejected(() -> CodePackager.ofJar(jar, Map.of()), problem);
    }

    @ParameterizedTest
    @CsvSource({"txt, inflates to more than", "class, its classes have more than"})
    @Tag("slow")
    void aZipBombIsRejected(String ending, String problem) throws Exception {
        ByteArrayOutputStream one = new ByteArrayOutputStream();
        ZipOutputStream zip = new ZipOutputStream(one);
        zip.setLevel(Deflater.BEST_SPEED);
        zip.putNextEntry(new ZipEntry("Bomb." + ending));
        zip.write(new byte[4 << 20]);
        zip.closeEntry();
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        for (int i = 0; i < 1_000; i++) {
            one.writeTo(bomb);
        }
        zip.close();

        assertRejected(() -> ContractJar.read(Bytes.wrap(bomb.toByteArray())), problem);
    }
}
