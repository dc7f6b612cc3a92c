package org.tallystick.internal.code;

import java.lang.annotation.AnnotationFormatError;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.internal.code.check.ImmutabilityCheck;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Runs the steps of {@link LoadedCode#load} that follow the code check, and continues after each that fails. A step that cannot
 * run because of an earlier problem adds nothing.
 */
final class TrialLoad {
    private static final Pattern FIELD = Pattern.compile("the field (\\S+) ");
    private static final List<Class<?>> ENCODED = List.of(Call.class, Query.class, Event.class, Reason.class);

    private final SourceIndex sources;
    private final List<Finding> findings = new ArrayList<>();

    private TrialLoad(SourceIndex sources) {
        this.sources = sources;
    }

    /** @param settings the encoded settings; if empty, the contract is constructed only if it has a no-arg constructor */
    static List<Finding> findings(ContractCode code, Bytes settings, SourceIndex sources) {
        TrialLoad trial = new TrialLoad(sources);
        trial.attempt(() -> {
            CodeLoader loader = new CodeLoader(ForbiddenMemberGuard.apply(code));
            ExecutionLimiter.forConstruction().run(() -> {
                trial.attempt(() -> trial.checkRecords(loader));
                trial.construct(loader, settings);
                return null;
            });
        });
        return trial.findings;
    }

    private interface Step {
        void run() throws Exception;
    }

    private void attempt(Step step) {
        try {
            step.run();
        } catch (InvocationTargetException e) {
            addThrown(e.getCause());
        } catch (Exception | ExecutionLimitError | LinkageError | AnnotationFormatError | StackOverflowError e) {
            addThrown(e);
        }
    }

    /** The library rejects a declaration with an {@link IllegalArgumentException}. Anything else may be caused by the guards. */
    private void addThrown(Throwable thrown) {
        if (!(thrown instanceof IllegalArgumentException) || thrown instanceof InvalidCodeException) {
            return;
        }
        Optional<String> location = Stream.of(thrown.getStackTrace())
                .filter(frame -> frame.getLineNumber() > 0
                        && String.valueOf(frame.getClassLoaderName()).startsWith(ExecutionLimitError.LOADER_PREFIX))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
        addLines(location, thrown);
    }

    private void addLines(Optional<String> location, Throwable thrown) {
        String.valueOf(thrown.getMessage()).lines().forEach(text -> add(location, text));
    }

    private void add(Optional<String> location, String text) {
        if (findings.stream().noneMatch(known -> known.text().equals(text))) {
            findings.add(Finding.parse(location.map(found -> found + ": ").orElse("") + text));
        }
    }

    /** The constructor stops at the first record that cannot be encoded, so each is tried by itself. */
    private void checkRecords(CodeLoader loader) throws ClassNotFoundException {
        Set<Class<?>> records = new LinkedHashSet<>();
        for (String name : loader.code().classes().keySet()) {
            Class<?> type = loader.loadClass(name);
            if (type.isRecord() && ENCODED.stream().anyMatch(kind -> kind.isAssignableFrom(type))) {
                records.add(type);
                Stream.of(type.getGenericInterfaces())
                        .filter(parent -> isOneOf(parent, Call.class, Query.class))
                        .forEach(parent -> addTypeArguments(parent, records));
            }
        }
        attempt(() -> Stream.of(loader.loadClass(loader.code().mainClass()).getDeclaredFields())
                .map(Field::getGenericType)
                .filter(field -> isOneOf(field, StateMap.class, StateValue.class))
                .forEach(table -> addTypeArguments(table, records)));
        for (Class<?> type : records) {
            attempt(() -> checkRecord(type));
        }
    }

    private static boolean isOneOf(Type type, Class<?> first, Class<?> second) {
        return type instanceof ParameterizedType generic
                && List.of(first, second).contains(generic.getRawType());
    }

    private static void addTypeArguments(Type type, Set<Class<?>> records) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> addTypeArguments(argument, records));
        } else if (type instanceof Class<?> plain && plain.isRecord() && plain.getTypeParameters().length == 0) {
            records.add(plain);
        }
    }

    private void checkRecord(Class<?> type) {
        try {
            ContractCodec.requireEncodable(type.asSubclass(Record.class));
        } catch (IllegalArgumentException e) {
            addLines(sources.locationOf(type.getName()), e);
        }
    }

    private void construct(CodeLoader loader, Bytes settings) throws ReflectiveOperationException, MalformedException {
        List<Class<?>> classes = loader.initialiseAll();
        ContractConstructors constructors;
        try {
            constructors = LoadedCode.constructorsIn(loader);
        } catch (InvalidCodeException e) {
            e.problems().forEach(text -> add(sources.locationOf(loader.code().mainClass()), text));
            return;
        }
        Optional<Constructor<?>> constructor = settings.size() > 0 ? constructors.withSettings() : constructors.plain();
        if (constructor.isEmpty()) {
            return;
        }
        constructor.get().setAccessible(true);
        Object[] arguments = settings.size() > 0
                ? new Object[] {constructors.settingsCodec().orElseThrow().decode(settings)}
                : new Object[0];
        Contract<?> contract = (Contract<?>) constructor.get().newInstance(arguments);
        if (contract instanceof RecordContract records) {
            attempt(() -> UndeclaredWrites.in(loader.code(), records).forEach(text -> add(Optional.empty(), text)));
        }
        for (String text : ImmutabilityCheck.problems(contract, classes)) {
            Matcher field = FIELD.matcher(text);
            add(field.lookingAt() ? sources.locationOf(field.group(1)) : Optional.empty(), text);
        }
    }
}
