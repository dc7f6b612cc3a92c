package org.tallystick.application.signin;

import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/** Parses the sign-in settings. Each error names the offending setting. */
final class SignInOptions {
    private static final String DEMO_PROVIDER = "made-up";

    private static final Option PROVIDER =
            option("provider", "", "the OpenID Connect issuer, or made-up for demo users");
    private static final Option CLIENT_ID = option("client-id", "", "the application's client id at the provider");
    private static final Option CLIENT_KEY = option("client-key", "", "a PEM file with the client's RSA key");
    private static final Option CLIENT_SECRET = option("client-secret-file", "", "a file with the client's secret");
    private static final Option SCOPES = option("scopes", "profile", "the scopes to request, separated by spaces");
    private static final Option LEVELS = option("levels", "", "the accepted acr values, separated by spaces");
    private static final Option SUBJECT =
            option("subject-claim", "sub", "the claim that permanently identifies a user");
    private static final Option NAME = option("name-claim", "name", "the claim with a person's name");
    private static final Option GROUPS = option("groups-claim", "groups", "the claim with a person's groups");
    private static final Option MAX_AGE = option("max-age-minutes", "", "the maximum age of a session at the provider");
    private static final Option ROLES = option("roles", "", "the roles of groups, as GROUP=ROLE; GROUP=ROLE");
    private static final Option SUPERVISOR =
            option("supervisor", "", "the role that may lock users out; all roles if empty");
    private static final Option LIFETIME = option("minutes", "540", "the session lifetime");
    private static final Option PERSONS = option("made-up-persons", "", "the demo users, as NAME=ROLE; NAME=ROLE");
    private static final Option IN_PUBLIC =
            option("made-up-in-public", "false", "whether demo users may sign in from other machines");

    /** All settings. */
    static final List<Option> ALL = List.of(
            PROVIDER,
            CLIENT_ID,
            CLIENT_KEY,
            CLIENT_SECRET,
            SCOPES,
            LEVELS,
            SUBJECT,
            NAME,
            GROUPS,
            MAX_AGE,
            ROLES,
            SUPERVISOR,
            LIFETIME,
            PERSONS,
            IN_PUBLIC);

    private final Values values;

    /** A group or demo user, with a role. */
    private record Assignment(String name, String role) {
        /** Splits at the last equals sign, since LDAP names contain them too. */
        static Assignment parse(String text) {
            int sign = text.lastIndexOf('=');
            if (sign < 1) {
                throw new IllegalArgumentException("expected NAME=ROLE; NAME=ROLE, not \"" + text + "\"");
            }
            return new Assignment(
                    text.substring(0, sign).strip(), text.substring(sign + 1).strip());
        }
    }

    SignInOptions(Values values) {
        this.values = values;
    }

    private static Option option(String name, String defaultValue, String meaning) {
        return new Option("sign-in." + name, defaultValue, meaning);
    }

    /** Builds the sign-in configuration from the settings. */
    StaffSignIn signIn() {
        boolean isDemo = required(PROVIDER).equals(DEMO_PROVIDER);
        Option source = isDemo ? PERSONS : ROLES;
        required(source);
        List<Assignment> assignments = values.read(source.key(), SignInOptions::assignments);
        IdentityProvider provider = isDemo ? demoProvider(assignments) : openId();
        StaffSignIn signIn = StaffSignIn.of(provider, values.signer(StaffSignIn.SIGNER));
        for (Assignment assignment : assignments) {
            String group = isDemo ? assignment.role() : assignment.name();
            ifSet(source, text -> signIn.role(group, assignment.role()));
        }
        ifSet(SUPERVISOR, signIn::supervisor);
        ifSet(LIFETIME, text -> signIn.lifetime(minutes(text)));
        return signIn;
    }

    /** Returns the demo provider's users; empty for any other provider. */
    List<String> demoUserNames() {
        if (!values.text(PROVIDER.key()).equals(DEMO_PROVIDER)) {
            return List.of();
        }
        return values.read(PERSONS.key(), SignInOptions::assignments).stream()
                .map(Assignment::name)
                .distinct()
                .toList();
    }

    private static List<Assignment> assignments(String text) {
        return Stream.of(text.split(";"))
                .map(String::strip)
                .map(Assignment::parse)
                .toList();
    }

    private DemoIdentityProvider demoProvider(List<Assignment> assignments) {
        Map<String, List<String>> roles = assignments.stream()
                .collect(Collectors.groupingBy(
                        Assignment::name, Collectors.mapping(Assignment::role, Collectors.toList())));
        DemoIdentityProvider provider = new DemoIdentityProvider();
        for (Assignment assignment : assignments) {
            provider = provider.with(
                    assignment.name(),
                    roles.get(assignment.name()).stream().distinct().toArray(String[]::new));
        }
        return switch (values.text(IN_PUBLIC.key())) {
            case "true" -> provider.allowedInPublic();
            case "false" -> provider;
            default -> throw values.wrong(IN_PUBLIC.key(), "expected true or false");
        };
    }

    private OpenIdProvider openId() {
        String clientId = required(CLIENT_ID);
        OpenIdProvider.Builder provider =
                values.read(PROVIDER.key(), text -> OpenIdProvider.at(URI.create(text), clientId));
        if (isSet(CLIENT_KEY) == isSet(CLIENT_SECRET)) {
            throw values.wrong(CLIENT_KEY.key(), "set either this or application." + CLIENT_SECRET.key());
        }
        ifSet(CLIENT_KEY, text -> provider.clientKey(values.path(CLIENT_KEY.key())));
        ifSet(CLIENT_SECRET, text -> provider.clientSecretFile(values.path(CLIENT_SECRET.key())));
        ifSet(SCOPES, text -> provider.scopes(text.split("\\s+")));
        ifSet(LEVELS, text -> provider.levels(text.split("\\s+")));
        ifSet(MAX_AGE, text -> provider.maxAge(minutes(text)));
        return provider.claims(required(SUBJECT), required(NAME), required(GROUPS))
                .build();
    }

    private static Duration minutes(String text) {
        if (!text.matches("\\d{1,6}")) {
            throw new IllegalArgumentException("expected a number of minutes");
        }
        return Duration.ofMinutes(Long.parseLong(text));
    }

    private boolean isSet(Option option) {
        return !values.text(option.key()).isEmpty();
    }

    private String required(Option option) {
        if (!isSet(option)) {
            throw values.wrong(option.key(), "specify " + option.meaning());
        }
        return values.text(option.key());
    }

    private void ifSet(Option option, Consumer<String> use) {
        try {
            if (isSet(option)) {
                use.accept(values.text(option.key()));
            }
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw values.wrong(option.key(), e.getMessage());
        }
    }
}
