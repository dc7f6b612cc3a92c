package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.AllowList.Member;
import org.tallystick.internal.limiter.text.Differential;

/**
 * Calls every method and constructor in {@code text.txt} and {@code math.txt} with generated operands. A substitute must give the
 * JDK's result, and a member without one must give the same result on every JDK.
 */
@Tag("slow")
class TextSubstitutesTest {
    private final Differential test = new Differential();
    private final Map<Class<?>, Supplier<Object>> generators = Map.ofEntries(
            Map.entry(String.class, this::text),
            Map.entry(CharSequence.class, this::text),
            Map.entry(StringBuilder.class, this::text),
            Map.entry(Object.class, () -> test.pick(List.of(BigDecimal.ONE, BigInteger.TEN))),
            Map.entry(int.class, () -> test.pick(List.of(0, 1, 2, 3, 10, 16, 36, 37, -1, -2, 97, 0x663, 0x3A3))),
            Map.entry(long.class, () -> test.pick(List.of(0L, 1L, -15L, 1L << 40, Long.MIN_VALUE))),
            Map.entry(char.class, () -> (text() + "a").charAt(0)),
            Map.entry(byte.class, () -> (byte) test.below(256)),
            Map.entry(boolean.class, () -> test.below(2) == 0),
            Map.entry(char[].class, () -> text().toCharArray()),
            Map.entry(byte[].class, this::bytes),
            Map.entry(Locale.class, () -> test.pick(List.of(Locale.ROOT, Locale.ENGLISH, Locale.US, Locale.UK))),
            Map.entry(Charset.class, () -> Charset.forName(test.pick("UTF-8", "US-ASCII", "ISO-8859-1"))),
            Map.entry(UUID.class, () -> UUID.nameUUIDFromBytes(bytes())),
            Map.entry(HexFormat.class, () -> HexFormat.ofDelimiter(test.pick("", ":"))),
            Map.entry(Base64.Encoder.class, () -> test.pick(List.of(Base64.getEncoder(), Base64.getUrlEncoder()))),
            Map.entry(Base64.Decoder.class, () -> test.pick(List.of(Base64.getDecoder(), Base64.getUrlDecoder()))),
            Map.entry(RoundingMode.class, () -> test.pick(List.of(RoundingMode.values()))),
            Map.entry(MathContext.class, () -> new MathContext(test.pick(List.of(0, 1, 3, 16, 34)))),
            Map.entry(BigInteger.class, this::whole),
            Map.entry(BigDecimal.class, () -> new BigDecimal(whole(), test.pick(List.of(0, 0, 1, 2, 2, 18, -3)))));

    static boolean isText(Member member) {
        return member.substitute().filter(name -> name.contains("/text/")).isPresent();
    }

    @Test
    void textMembersGiveJavasResults() throws Exception {
        compareAll("text");
        test.verify(5, "c114dfa355be");
    }

    @Test
    void largeNumbersGiveJavasResults() throws Exception {
        compareAll("math");
        test.verify(5, "e09c21b250fd");
    }

    /** The JDK's method would get an object of the wrong class. */
    @Test
    void onlySubstitutesTakeOrReturnAReplacedType() {
        AllowList.types()
                .forEach((owner, listed) -> listed.members().forEach((member, rule) -> {
                    boolean namesOne = AllowList.types().entrySet().stream()
                            .anyMatch(type ->
                                    type.getValue().substitute().isPresent() && member.contains(type.getKey() + ";"));
                    assertThat(!namesOne
                                    || rule.substitute().or(listed::substitute).isPresent())
                            .as(owner + " " + member)
                            .isTrue();
                }));
    }

    private String text() {
        return switch (test.below(6)) {
            case 0 -> test.pick("", "-", "+") + test.join(12, "0", "1", "7", "9", "f", "٣", "Ｆ");
            case 1 -> test.join(7, "1", "0", "5", ".", "e", "E-", "-", "٣");
            case 2 -> test.join(5, "a", "A", "é", "É", "ß", "ı", "İ", "ǅ", "µ", "ÿ", "ς", "Ж", "中", "𐐀", "𐐨", "😀");
            case 3 -> test.join(5, "a", "B", " ", "\t", "\n", "\r", "\u2003", "\u00a0", "\u001c", "\ud83d");
            case 4 -> test.join(6, "QQ", "0f", "=", "_", "/", ":", "a");
            default ->
                test.pick(
                        "TRUE",
                        "utf-8",
                        "P1Y-2W",
                        "PT-0.5S",
                        "p2dt3h",
                        "1-2-3-4-5",
                        "2147483648",
                        "2024-02-29",
                        "123e4567-e89b-12d3-a456-42661417400A",
                        "1E1e1",
                        "1e2147483648",
                        "1e999999999");
        };
    }

    private byte[] bytes() {
        return test.below(2) == 0
                ? text().getBytes(StandardCharsets.UTF_8)
                : HexFormat.of()
                        .parseHex(test.join(6, "00", "41", "80", "a0", "c0", "c3", "e2", "ed", "f0", "f4", "ff"));
    }

    private BigInteger whole() {
        return new BigInteger(
                test.pick("0", "-0") + test.join(test.pick(List.of(2, 4, 45)), "0", "0", "1", "2", "5", "9"));
    }

    private void compareAll(String file) throws ReflectiveOperationException {
        String owner = "";
        for (String line : AllowList.lines(file)) {
            List<String> words = AllowList.words(line);
            if (!line.startsWith(" ")) {
                owner = words.get(0);
            } else if (words.get(1).startsWith("(")
                    && MemberResolver.substitute(owner).equals(owner)) {
                Member member = AllowList.types().get(owner).members().get(AllowList.key(words.get(0), words.get(1)));
                compare(owner, words.get(0), words.get(1), member.substitute());
            }
        }
    }

    private void compare(String owner, String name, String descriptor, Optional<String> holder)
            throws ReflectiveOperationException {
        Class<?> type = Class.forName(Type.getObjectType(owner).getClassName());
        MethodType signature =
                MethodType.fromMethodDescriptorString(descriptor, getClass().getClassLoader());
        Executable plain = name.equals("<init>")
                ? type.getConstructor(signature.parameterArray())
                : type.getMethod(name, signature.parameterArray());
        boolean hasReceiver = plain instanceof Method && !Modifier.isStatic(plain.getModifiers());
        Class<?>[] types = (hasReceiver ? signature.insertParameterTypes(0, type) : signature).parameterArray();
        if (!Stream.of(types).allMatch(generators::containsKey) || name.equals("lineSeparator")) {
            return; // formats and dates have tests of their own
        }
        Executable substitute = holder.isEmpty()
                ? plain
                : Class.forName(holder.get().replace('/', '.'))
                        .getMethod(name.equals("<init>") ? "new" + type.getSimpleName() : name, types);
        for (int round = 0; round < Differential.rounds(60); round++) {
            Object[] operands =
                    Stream.of(types).map(one -> generators.get(one).get()).toArray();
            test.compare(
                    new Object[] {type.getSimpleName(), name, operands},
                    () -> invoke(plain, types, operands),
                    () -> invoke(substitute, types, operands));
        }
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // it is the receiver
    private static Object invoke(Executable member, Class<?>[] types, Object[] shared)
            throws ReflectiveOperationException {
        Object[] operands = shared.clone();
        if (types.length > 0 && types[0] == StringBuilder.class) {
            operands[0] = new StringBuilder((String) operands[0]);
        }
        Object result;
        if (member instanceof Constructor<?> constructor) {
            result = constructor.newInstance(operands);
        } else if (Modifier.isStatic(member.getModifiers())) {
            result = ((Method) member).invoke(null, operands);
        } else {
            result = ((Method) member).invoke(operands[0], Arrays.copyOfRange(operands, 1, operands.length));
            if (member.getName().startsWith("movePoint") && operands[1].equals(0)) { // as specified; Java 17 deviates
                result = ((BigDecimal) result).setScale(Math.max(0, ((BigDecimal) result).scale()));
            }
        }
        if (result instanceof Base64.Encoder || result instanceof Base64.Decoder || result instanceof HexFormat) {
            return "an object";
        }
        return result == null && operands.length > 0 ? operands[0] : result;
    }
}
