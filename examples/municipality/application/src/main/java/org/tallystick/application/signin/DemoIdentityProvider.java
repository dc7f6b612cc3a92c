package org.tallystick.application.signin;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.internal.signin.SignInFailure;
import org.tallystick.application.signin.StaffSignIn.BeginSignIn;
import org.tallystick.application.signin.StaffSignIn.FinishSignIn;
import org.tallystick.application.signin.StaffSignIn.SignedIn;

/**
 * An identity provider for demos and tests. <b>It performs no authentication</b>: a visitor selects a demo user, and every page
 * then indicates this. Each user has a demo device, which {@link org.tallystick.application.bootstrap.Mandate#demoStaff} confirms. An
 * application refuses to start with it on a gateway that other machines can reach. Immutable.
 */
public final class DemoIdentityProvider implements IdentityProvider {
    private final Map<String, Set<String>> groupsByName;
    private final boolean isAllowedInPublic;

    /** Creates a provider without users. */
    public DemoIdentityProvider() {
        this(Map.of(), false);
    }

    private DemoIdentityProvider(Map<String, Set<String>> groupsByName, boolean isAllowedInPublic) {
        this.groupsByName = groupsByName;
        this.isAllowedInPublic = isAllowedInPublic;
    }

    /** Returns a copy with an additional user, or with new groups for an existing one. */
    public DemoIdentityProvider with(String name, String... groups) {
        Map<String, Set<String>> all = new LinkedHashMap<>(groupsByName);
        all.put(name, Set.of(groups));
        return new DemoIdentityProvider(all, isAllowedInPublic);
    }

    /** Returns a copy that is allowed on any gateway. Anyone who can reach the gateway can then act as any staff member. */
    public DemoIdentityProvider allowedInPublic() {
        return new DemoIdentityProvider(groupsByName, true);
    }

    boolean isAllowedInPublic() {
        return isAllowedInPublic;
    }

    /** Signs in a client's key as a demo user, as a browser would. Blocks, and throws the client's exceptions. */
    public static SignedIn signIn(ApplicationClient client, String name) {
        String state = client.call(new BeginSignIn(false)).state();
        return client.call(
                new FinishSignIn(state, new ProviderAnswer(Optional.of(name), Optional.empty(), Optional.empty())));
    }

    @Override
    public URI begin(Attempt attempt, boolean forceLogin) {
        StringBuilder address = new StringBuilder(attempt.redirectUri() + "?demo#state=" + attempt.state());
        groupsByName.forEach((name, groups) -> address.append("&person=")
                .append(URLEncoder.encode(name, StandardCharsets.UTF_8))
                .append("&groups=")
                .append(URLEncoder.encode(
                        String.join(", ", groups.stream().sorted().toList()), StandardCharsets.UTF_8)));
        return URI.create(address.toString());
    }

    @Override
    public Authenticated finish(Attempt attempt, ProviderAnswer callback) {
        if (callback.error().isPresent()) {
            throw SignInFailure.CANCELLED.exception();
        }
        String name = callback.code()
                .filter(groupsByName::containsKey)
                .orElseThrow(SignInFailure.PROVIDER_REFUSED::exception);
        return new Authenticated("demo " + name, name, groupsByName.get(name), Optional.empty());
    }
}
