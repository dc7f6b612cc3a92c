package org.tallystick.application.signin;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/** Parses the sign-in settings. Each error names the offending setting. */
final class SignInOptions {
    static final ProviderOptions PROVIDER = ProviderOptions.withPrefix("sign-in.", "profile", "");

    private static final Option SUBJECT =
            option("subject-claim", "sub", "the claim that permanently identifies a user");
    private static final Option NAME = option("name-claim", "name", "the claim with a person's name, or a path to it");
    private static final Option GROUPS =
            option("groups-claim", "groups", "the claim with a person's groups, or a path such as realm_access.roles");
    private static final Option BSN =
            option("bsn-claim", "", "the claim with a person's BSN, to recognise conflicts of interest");
    private static final Option ROLES = option("roles", "", "up to 16 roles of groups, as GROUP=ROLE; GROUP=ROLE");
    private static final Option SUPERVISOR =
            option("supervisor", "", "the role that may lock out all users; if empty, any role within its department");
    private static final Option LIFETIME = option("minutes", "540", "the session lifetime, up to 1440");
    private static final Option PERSONS = option("demo-persons", "", "the demo users, as NAME=ROLE; NAME=ROLE");
    private static final Option IN_PUBLIC =
            option("demo-in-public", "false", "whether demo users may sign in from other machines");

    /** All settings. */
    static final List<Option> ALL = Stream.concat(
                    PROVIDER.all().stream(),
                    Stream.of(SUBJECT, NAME, GROUPS, BSN, ROLES, SUPERVISOR, LIFETIME, PERSONS, IN_PUBLIC))
            .toList();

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
        required(PROVIDER.provider());
        boolean isDemo = PROVIDER.isDemo(values);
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
        ifSet(LIFETIME, text -> signIn.lifetime(ProviderOptions.minutes(text)));
        return signIn;
    }

    /** Returns the demo provider's users; empty for any other provider. */
    List<String> demoUserNames() {
        if (!PROVIDER.isDemo(values)) {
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
        OpenIdProvider.Builder builder =
                PROVIDER.builder(values).claims(required(SUBJECT), required(NAME), required(GROUPS));
        ifSet(BSN, builder::bsnClaim);
        return builder.build();
    }

    private String required(Option option) {
        return ProviderOptions.required(values, option);
    }

    private void ifSet(Option option, Consumer<String> use) {
        ProviderOptions.ifSet(values, option, use);
    }
}
