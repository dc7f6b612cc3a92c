package org.tallystick.application.internal.signin;

import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Why a sign-in fails. The page has a text for each reason, and {@code sign-in.md} says what to do. */
public enum SignInRefusal {
    /** The attempt is over, or was begun by another key. */
    EXPIRED("SignInExpired"),
    CANCELLED("SignInCancelled"),
    PROVIDER_UNAVAILABLE("ProviderUnavailable"),
    /** The provider was not asked, so the same answer can be sent again. */
    PROVIDER_BUSY("ProviderBusy"),
    PROVIDER_REFUSED("ProviderRefused"),
    BAD_TOKEN("BadToken"),
    LEVEL_TOO_LOW("LevelTooLow"),
    NO_ROLE("NoStaffRole"),
    SHUT_OUT("PersonShutOut"),
    /** The key is enrolled under another person. */
    OTHER_PERSON("OtherPerson"),
    TOO_MANY("TooManySignIns");

    private final String reason;

    SignInRefusal(String reason) {
        this.reason = reason;
    }

    /** What an operation throws for this refusal. */
    public OperationRejectedException exception() {
        return new OperationRejectedException(reason);
    }
}
