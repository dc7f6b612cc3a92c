package org.tallystick.application.signin;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.internal.signin.BsnClaim;
import org.tallystick.application.internal.signin.SignInFailure;
import org.tallystick.application.signin.ResidentSignIn.BeginResidentSignIn;
import org.tallystick.application.signin.ResidentSignIn.FinishResidentSignIn;

/**
 * An identity broker for demos and tests. <b>It performs no authentication</b>: a visitor selects a demo resident, or enters any
 * citizen service number. It runs only beside a {@link DemoIdentityProvider} for staff. Immutable.
 */
public final class DemoResidentBroker implements IdentityProvider {
    private final Map<String, String> namesByBsn = new LinkedHashMap<>();

    /** @param persons those that the page offers, as {@code NAME=BSN; NAME=BSN}; may be empty */
    DemoResidentBroker(String persons) {
        for (String person : persons.isEmpty() ? new String[0] : persons.split(";", -1)) {
            int sign = person.lastIndexOf('=');
            String bsn = BsnClaim.parse(person.substring(sign + 1).strip())
                    .filter(valid -> sign > 0)
                    .orElseThrow(() -> new IllegalArgumentException("expected NAME=BSN; NAME=BSN, with valid numbers"));
            namesByBsn.put(bsn, person.substring(0, sign).strip());
        }
    }

    /** Signs in a client's key as the resident with a number, as a browser would. Blocks, and throws the client's exceptions. */
    public static void signIn(ApplicationClient client, String bsn) {
        String state = client.call(new BeginResidentSignIn()).state();
        client.call(new FinishResidentSignIn(
                state, new ProviderAnswer(Optional.of(bsn), Optional.empty(), Optional.empty())));
    }

    @Override
    public URI begin(Attempt attempt, boolean forceLogin) {
        StringBuilder address = new StringBuilder(attempt.redirectUri() + "?demo#state=" + attempt.state());
        namesByBsn.forEach((bsn, name) -> address.append("&person=")
                .append(URLEncoder.encode(name, StandardCharsets.UTF_8))
                .append("&bsn=")
                .append(bsn));
        return URI.create(address.toString());
    }

    @Override
    public Authenticated finish(Attempt attempt, ProviderAnswer callback) {
        if (callback.error().isPresent()) {
            throw SignInFailure.CANCELLED.exception();
        }
        String bsn = callback.code().orElseThrow(SignInFailure.PROVIDER_REFUSED::exception);
        return new Authenticated(bsn, "", Set.of(), Optional.empty());
    }
}
