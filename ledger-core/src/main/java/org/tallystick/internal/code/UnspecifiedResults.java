package org.tallystick.internal.code;

import java.util.Set;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.MethodReferences.Reference;
import org.tallystick.internal.code.check.MemberResolver;
import org.tallystick.internal.limiter.HashCodes;
import org.tallystick.internal.limiter.UnorderedCollections;
import org.tallystick.model.ContractCode;

/**
 * Finds out whether code can observe what Java leaves unspecified and a node defines: the iteration order of a hash map or set, a
 * hash code, how much of a stream is evaluated, or the default locale, charset or line separator. The same classes can then give
 * another result outside a node. The answer is the same on every machine.
 */
public final class UnspecifiedResults {
    private static final String UNORDERED = Type.getInternalName(UnorderedCollections.class);
    private static final String HASH_CODES = Type.getInternalName(HashCodes.class);

    /** The allowed members whose plain result depends on a default of the machine, or on its JDK. None uses the time zone. */
    private static final Set<String> MACHINE_DEPENDENT = Set.of(
            "java/lang/String.<init>([B)V",
            "java/lang/String.getBytes()[B",
            "java/lang/String.toLowerCase()Ljava/lang/String;",
            "java/lang/String.toUpperCase()Ljava/lang/String;",
            "java/lang/String.format(Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/String;",
            "java/lang/String.format(Ljava/util/Locale;Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/String;", // %n
            "java/lang/String.formatted([Ljava/lang/Object;)Ljava/lang/String;",
            "java/lang/System.lineSeparator()Ljava/lang/String;",
            "java/time/Instant.until(Ljava/time/temporal/Temporal;Ljava/time/temporal/TemporalUnit;)J",
            "java/time/temporal/Temporal.until(Ljava/time/temporal/Temporal;Ljava/time/temporal/TemporalUnit;)J",
            "java/time/temporal/ChronoUnit.between(Ljava/time/temporal/Temporal;Ljava/time/temporal/Temporal;)J",
            "java/time/temporal/TemporalUnit.between(Ljava/time/temporal/Temporal;Ljava/time/temporal/Temporal;)J",
            "java/math/BigDecimal.movePointLeft(I)Ljava/math/BigDecimal;",
            "java/math/BigDecimal.movePointRight(I)Ljava/math/BigDecimal;");

    private UnspecifiedResults() {}

    /** Whether code that has passed the check uses such a member. */
    public static boolean arePossibleIn(ContractCode code) {
        MemberResolver members = new MemberResolver(code);
        return MethodReferences.in(code).stream().anyMatch(call -> isUnspecified(call, members));
    }

    private static boolean isUnspecified(Reference call, MemberResolver members) {
        String owner = call.owner();
        String name = call.name();
        String substitute = members.substitute(owner, name, call.descriptor()).orElse("");
        boolean isHashCode = substitute.equals(HASH_CODES)
                || (name.equals("hashCode") && members.mayExposeIdentity(owner, name, call.descriptor()));
        boolean mayEvaluateOtherElements = owner.startsWith("java/util/stream/")
                && (name.startsWith("flatMap")
                        || (name.equals("count") && !call.previous().equals("filter")));
        return substitute.startsWith(UNORDERED)
                || (isHashCode && !call.caller().equals("hashCode"))
                || mayEvaluateOtherElements
                || MACHINE_DEPENDENT.contains(owner + "." + name + call.descriptor());
    }
}
