package org.tallystick.application.internal.signin;

import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Sign-in failure reasons. The web UI has a message for each, and {@code sign-in.md} lists the remedies. */
public enum SignInFailure {
    /** The attempt has expired, or was started by another key. */
    EXPIRED("SignInExpired"),
    CANCELLED("SignInCancelled"),
    PROVIDER_UNAVAILABLE("ProviderUnavailable"),
    /** The provider was not contacted, so the same callback can be retried. */
    PROVIDER_BUSY("ProviderBusy"),
    PROVIDER_REFUSED("ProviderRefused"),
    BAD_TOKEN("BadToken"),
    LEVEL_TOO_LOW("LevelTooLow"),
    /** The broker did not state a valid citizen service number. */
    NO_BSN("NoBsn"),
    NO_ROLE("NoStaffRole"),
    SHUT_OUT("PersonShutOut"),
    /** The key is enrolled under another person. */
    OTHER_PERSON("OtherPerson"),
    TOO_MANY("TooManySignIns");

    private final String reason;

    SignInFailure(String reason) {
        this.reason = reason;
    }

    /** Returns the exception that an operation throws for this failure. */
    public OperationRejectedException exception() {
        return new OperationRejectedException(reason);
    }
}
