package org.tallystick.application;

/** The names of the settings and of the key that every application has. */
public final class KitOptions {
    /** The option that specifies the organisation operating the node. */
    public static final String ORGANISATION = "organisation";

    /** The option that names another organisation, whose dossiers, orders and journal the node shows. */
    public static final String AUDITS = "audits";

    /** The option that names the second custodian: the organisation whose node stores a replica of all dossiers. */
    public static final String SECOND_CUSTODIAN = "second-holder";

    /** The signer of the service account. */
    public static final String SERVICE = "service";

    /** The option that names the original service key after a key rotation, so that {@link Kit#secret} stays stable. */
    public static final String FIRST_SERVICE_KEY = "first-service-key";

    private KitOptions() {}
}
