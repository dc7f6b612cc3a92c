package org.tallystick.testkit.architecture;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The calls that library code must not make, each with its alternative. A library that exits, sleeps, prints, or reads the
 * clock, the locale or randomness directly can be neither embedded safely nor simulated.
 */
final class BannedCalls extends ArchCondition<JavaClass> {
    private static final String NEW = "<init>";
    private static final List<String> CRYPTO =
            List.of("org.tallystick.crypto", "org.tallystick.internal.common.crypto");
    private static final Set<String> PLUGIN_LOADERS =
            Set.of("org.tallystick.internal.node.AttachmentModule", "org.tallystick.consensus.registry.EngineRegistry");
    private static final Predicate<JavaClass> NOWHERE = type -> false;
    private static final Predicate<JavaClass> SYSTEM_RUNTIME =
            type -> outermost(type).getName().startsWith("org.tallystick.internal.common.runtime.System");
    private static final Predicate<JavaClass> SECRETS =
            SYSTEM_RUNTIME.or(type -> CRYPTO.contains(type.getPackageName()));

    private static final String EXIT = "let the node become FAILED with its cause; only the host may end the process";
    private static final String HOOK = "leave it to the host to call close()";
    private static final String SLEEP = "schedule the work with NodeRuntime.schedule";
    private static final String RECURRING = "use BackgroundTask, which survives a failure and reports it";
    private static final String CLOCK = "use NodeRuntime.wallClockMillis or NodeRuntime.nanoTime";
    private static final String RANDOMNESS = "use NodeRuntime.random; secrets are generated in org.tallystick.crypto";
    private static final String CHARSET = "name the charset, usually StandardCharsets.UTF_8";
    private static final String LOCALE = "name the locale, usually Locale.ROOT";
    private static final String PRINT = "log with SLF4J, or throw";
    private static final String THREADS = "name an executor of the NodeRuntime";
    private static final String LOADING = "take plug-ins from the builder";

    private static final String PROVIDER =
            "name the provider, usually one of org.tallystick.internal.common.crypto.JdkProvider";

    private static final List<Ban> BANS = List.of(
            ban("java.lang.System", "exit").instead(EXIT),
            ban("java.lang.Runtime", "exit", "halt").instead(EXIT),
            ban("java.lang.Runtime", "addShutdownHook").instead(HOOK),
            ban("java.lang.Thread", "sleep").instead(SLEEP),
            ban("java.util.concurrent.TimeUnit", "sleep").instead(SLEEP),
            ban("java.util.Timer", NEW).instead(SLEEP),
            ban("java.util.concurrent.ScheduledExecutorService", "scheduleAtFixedRate", "scheduleWithFixedDelay")
                    .instead(RECURRING),
            ban("java.lang.System", "currentTimeMillis", "nanoTime")
                    .in(SYSTEM_RUNTIME)
                    .instead(CLOCK),
            ban("java.time.temporal.TemporalAccessor", "now").in(SYSTEM_RUNTIME).instead(CLOCK),
            ban("java.time.Clock", "systemUTC", "systemDefaultZone", "system")
                    .in(SYSTEM_RUNTIME)
                    .instead(CLOCK),
            ban("java.util.Date", NEW).taking().in(SYSTEM_RUNTIME).instead(CLOCK),
            ban("java.util.Calendar", "getInstance").instead(CLOCK),
            ban("java.security.SecureRandom", NEW, "getInstance", "getInstanceStrong")
                    .in(type -> type.getName().equals("org.tallystick.internal.common.crypto.JdkProvider"))
                    .instead(RANDOMNESS),
            ban("java.security.", "getInstance").taking("java.lang.String").instead(PROVIDER),
            ban("javax.crypto.", "getInstance").taking("java.lang.String").instead(PROVIDER),
            ban("javax.net.ssl.", "getInstance").taking("java.lang.String").instead(PROVIDER),
            ban("javax.net.ssl.SSLContext", "getDefault").instead(PROVIDER),
            ban("java.util.Random", NEW).in(SYSTEM_RUNTIME.or(SECRETS)).instead(RANDOMNESS),
            ban("java.util.SplittableRandom", NEW).in(SYSTEM_RUNTIME).instead(RANDOMNESS),
            ban("java.util.concurrent.ThreadLocalRandom", "current")
                    .in(SYSTEM_RUNTIME)
                    .instead(RANDOMNESS),
            ban("java.util.random.RandomGenerator", "of", "getDefault")
                    .in(SYSTEM_RUNTIME)
                    .instead(RANDOMNESS),
            ban("java.lang.Math", "random").instead(RANDOMNESS),
            ban("java.util.UUID", "randomUUID").instead(RANDOMNESS),
            ban("java.lang.String", "getBytes").taking().instead(CHARSET),
            ban("java.lang.String", NEW).taking("byte[]").instead(CHARSET),
            ban("java.lang.String", NEW).taking("byte[]", "int", "int").instead(CHARSET),
            ban("java.io.ByteArrayOutputStream", "toString").taking().instead(CHARSET),
            ban("java.io.InputStreamReader", NEW).taking("java.io.InputStream").instead(CHARSET),
            ban("java.io.OutputStreamWriter", NEW)
                    .taking("java.io.OutputStream")
                    .instead(CHARSET),
            ban("java.io.FileReader", NEW).taking("java.io.File").instead(CHARSET),
            ban("java.io.FileReader", NEW).taking("java.lang.String").instead(CHARSET),
            ban("java.io.FileWriter", NEW).taking("java.io.File").instead(CHARSET),
            ban("java.io.FileWriter", NEW).taking("java.lang.String").instead(CHARSET),
            ban("java.util.Scanner", NEW).taking("java.io.InputStream").instead(CHARSET),
            ban("java.nio.charset.Charset", "defaultCharset").instead(CHARSET),
            ban("java.lang.String", "toLowerCase", "toUpperCase").taking().instead(LOCALE),
            ban("java.lang.String", "format")
                    .taking("java.lang.String", "java.lang.Object[]")
                    .instead(LOCALE),
            ban("java.lang.String", "formatted").instead(LOCALE),
            ban("java.util.Formatter", NEW).taking().instead(LOCALE),
            ban("java.util.Locale", "getDefault").instead(LOCALE),
            ban("java.time.ZoneId", "systemDefault").instead("name the zone, usually ZoneOffset.UTC"),
            ban("java.nio.file.Files", "getFileStore")
                    .in(type -> type.getName().equals("org.tallystick.storage.rocksdb.Directories")) // for a message
                    .instead("ask the FileSystem or the File; a chroot or a sandbox of systemd has no table of mounts"),
            ban("java.lang.Throwable", "printStackTrace").taking().instead(PRINT),
            ban("java.lang.System", "out", "err", "in", "setOut", "setErr", "setIn")
                    .instead(PRINT),
            ban("java.lang.Thread", "setDefaultUncaughtExceptionHandler").instead("it belongs to the host"),
            ban("java.util.concurrent.ForkJoinPool", "commonPool").instead(THREADS),
            ban("java.util.concurrent.CompletableFuture", "orTimeout", "completeOnTimeout", "delayedExecutor")
                    .instead(SLEEP),
            ban("java.util.concurrent.CompletableFuture", "runAsync")
                    .taking("java.lang.Runnable")
                    .instead(THREADS),
            ban("java.util.concurrent.CompletableFuture", "supplyAsync")
                    .taking("java.util.function.Supplier")
                    .instead(THREADS),
            ban("java.util.Collection", "parallelStream").instead(THREADS),
            ban("java.util.stream.BaseStream", "parallel").instead(THREADS),
            ban("java.util.ServiceLoader", "load", "loadInstalled")
                    .in(type -> PLUGIN_LOADERS.contains(type.getName()))
                    .instead(LOADING));

    private final Optional<String> systemAdapter;

    BannedCalls() {
        this(Optional.empty());
    }

    /** @param systemAdapter see {@link ArchitectureContract#systemAdapter} */
    BannedCalls(Optional<String> systemAdapter) {
        super("avoid what a library must leave to its host and to its runtime");
        this.systemAdapter = systemAdapter;
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        for (JavaAccess<?> access : type.getAccessesFromSelf()) {
            for (Ban ban : BANS) {
                if (ban.covers(access) && !ban.exempt.test(type) && !isLeftToAdapter(ban, type)) {
                    events.add(
                            SimpleConditionEvent.violated(type, access.getDescription() + "; instead, " + ban.instead));
                }
            }
        }
    }

    private boolean isLeftToAdapter(Ban ban, JavaClass type) {
        return systemAdapter.equals(Optional.of(type.getName())) && ban.instead.equals(CLOCK);
    }

    /** Bans members of a type and its subtypes, or of all types of a package when the owner ends with a dot. */
    private static Ban ban(String owner, String... members) {
        return new Ban(owner, Set.of(members), null, NOWHERE, "");
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(BannedCalls::outermost).orElse(type);
    }

    /** Members of a type and its subtypes, optionally of one signature only, that are banned outside some classes. */
    private record Ban(
            String owner, Set<String> members, List<String> parameters, Predicate<JavaClass> exempt, String instead) {

        Ban taking(String... types) {
            return new Ban(owner, members, List.of(types), exempt, instead);
        }

        Ban in(Predicate<JavaClass> scope) {
            return new Ban(owner, members, parameters, scope, instead);
        }

        Ban instead(String advice) {
            return new Ban(owner, members, parameters, exempt, advice);
        }

        boolean covers(JavaAccess<?> access) {
            return members.contains(access.getTarget().getName())
                    && ownedBy(access.getTargetOwner())
                    && (parameters == null || parameters.equals(parametersOf(access)));
        }

        private boolean ownedBy(JavaClass target) {
            if (owner.endsWith(".")) {
                return target.getName().startsWith(owner);
            }
            return members.contains(NEW) ? target.getName().equals(owner) : target.isAssignableTo(owner);
        }

        private static List<String> parametersOf(JavaAccess<?> access) {
            return access.getTarget() instanceof CodeUnitAccessTarget target
                    ? target.getRawParameterTypes().stream()
                            .map(BannedCalls::readable)
                            .toList()
                    : List.of();
        }
    }

    private static String readable(JavaClass type) {
        return type.isArray() ? readable(type.getComponentType()) + "[]" : type.getName();
    }
}
