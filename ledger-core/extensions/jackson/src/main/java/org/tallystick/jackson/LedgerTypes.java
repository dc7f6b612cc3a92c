package org.tallystick.jackson;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.CallResult;
import org.tallystick.api.Metrics;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Statement;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.proof.KeyValueProof;
import org.tallystick.proof.LogEntryProof;

/**
 * Tells the ledger's types from those of the application and the JDK, which keep Jackson's forms.
 *
 * @param declared the records of the contracts that the application has named
 */
record LedgerTypes(Set<Class<?>> declared) {
    /** Types that cannot be constructed from their JSON form alone. */
    static final Set<Class<?>> WRITE_ONLY = Set.of(CallResult.class, CallOutcome.class);

    private static final Set<Class<?>> CLASSES = Set.of(Attachment.class, KeyValueProof.class, LogEntryProof.class);

    private static final List<Class<?>> KINDS =
            List.of(Call.class, Query.class, Event.class, Reason.class, Statement.class);
    private static final Pattern API_PACKAGES = Pattern.compile("org\\.tallystick\\.(api|model|proof)(\\..*)?");
    private static final Pattern CONTRACT_PACKAGES = Pattern.compile("org\\.tallystick\\.(bridge|contract)(\\..*)?");
    private static final Pattern JACKSON_PACKAGES = Pattern.compile("(com\\.fasterxml|tools)\\.jackson\\..*");

    boolean contains(Class<?> type) {
        if (ValueJson.TEXT_TYPES.contains(type) || WRITE_ONLY.contains(type) || CLASSES.contains(type)) {
            return true;
        } else if (type.isRecord()) {
            return (isOfApi(type) || isOfContract(type)) && !isMappedByApplication(type);
        }
        return type.isInterface()
                && type.isSealed()
                && Stream.of(type.getPermittedSubclasses()).allMatch(option -> option.isRecord() && contains(option));
    }

    /** Whether the library returns the type from its API, rather than from a contract. */
    static boolean isOfApi(Class<?> type) {
        return API_PACKAGES.matcher(type.getPackageName()).matches() || Metrics.class.isAssignableFrom(type);
    }

    private boolean isOfContract(Class<?> record) {
        return declared.contains(record)
                || CONTRACT_PACKAGES.matcher(record.getPackageName()).matches()
                || KINDS.stream().anyMatch(kind -> kind.isAssignableFrom(record))
                || Stream.<Class<?>>iterate(record, outer -> outer != null, Class::getEnclosingClass)
                        .anyMatch(Contract.class::isAssignableFrom);
    }

    /** Ignoring an annotation such as {@code JsonIgnore} would reveal what its author wanted to omit. */
    private static boolean isMappedByApplication(Class<?> record) {
        return Stream.<AnnotatedElement[]>of(
                        new Class<?>[] {record},
                        record.getInterfaces(),
                        record.getDeclaredFields(),
                        record.getDeclaredMethods(),
                        record.getDeclaredConstructors())
                .flatMap(Stream::of)
                .flatMap(element -> Stream.of(element.getDeclaredAnnotations()))
                .anyMatch(LedgerTypes::isOfJackson);
    }

    /** Includes an application's bundle of Jackson annotations. */
    private static boolean isOfJackson(Annotation annotation) {
        return Stream.concat(
                        Stream.of(annotation),
                        Stream.of(annotation.annotationType().getAnnotations()))
                .anyMatch(own ->
                        JACKSON_PACKAGES.matcher(own.annotationType().getName()).matches());
    }
}
