package org.tallystick.application.signin;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.internal.signin.SignInRefusal;
import org.tallystick.application.signin.StaffSignIn.BeginSignIn;
import org.tallystick.application.signin.StaffSignIn.FinishSignIn;
import org.tallystick.application.signin.StaffSignIn.SignedIn;

/**
 * A provider for demonstrations and tests. <b>It checks nothing</b>: a visitor picks one of some made-up persons, and every page
 * then says so. Each has a made-up device, which {@link org.tallystick.application.Mandate#madeUpStaff} confirms.
 * An application does not start with it on a gateway that other machines can reach. Immutable.
 */
public final class MadeUpProvider implements IdentityProvider {
    private final Map<String, Set<String>> groupsByName;
    private final boolean isAllowedInPublic;

    /** A provider without persons. */
    public MadeUpProvider() {
        this(Map.of(), false);
    }

    private MadeUpProvider(Map<String, Set<String>> groupsByName, boolean isAllowedInPublic) {
        this.groupsByName = groupsByName;
        this.isAllowedInPublic = isAllowedInPublic;
    }

    /** The same with a further person, or with other groups for one that it has. */
    public MadeUpProvider with(String name, String... groups) {
        Map<String, Set<String>> all = new LinkedHashMap<>(groupsByName);
        all.put(name, Set.of(groups));
        return new MadeUpProvider(all, isAllowedInPublic);
    }

    /** The same for any gateway. Everybody who can reach it can then act as all of the staff. */
    public MadeUpProvider allowedInPublic() {
        return new MadeUpProvider(groupsByName, true);
    }

    boolean isAllowedInPublic() {
        return isAllowedInPublic;
    }

    /** Signs in a client's key as a made-up person, as a browser would. Blocks, and throws as the client does. */
    public static SignedIn signIn(ApplicationClient client, String name) {
        String state = client.call(new BeginSignIn(false)).state();
        return client.call(
                new FinishSignIn(state, new ProviderAnswer(Optional.of(name), Optional.empty(), Optional.empty())));
    }

    @Override
    public URI begin(Attempt attempt, boolean anew) {
        StringBuilder address = new StringBuilder(attempt.returnTo() + "?made-up#state=" + attempt.state());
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
            throw SignInRefusal.CANCELLED.exception();
        }
        String name = callback.code()
                .filter(groupsByName::containsKey)
                .orElseThrow(SignInRefusal.PROVIDER_REFUSED::exception);
        return new Authenticated("made-up " + name, name, groupsByName.get(name), Optional.empty());
    }
}
