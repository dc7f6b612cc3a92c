/**
 * The application kit: operations, dossiers, orders, the journal and sign-in.
 *
 * <p>An application's module must open the packages with its operations and dossiers to this one.
 */
@SuppressWarnings("requires-automatic") // several libraries have no descriptor
module org.tallystick.application {
    requires transitive java.sql;
    requires transitive org.tallystick.node;
    requires com.google.zxing;
    requires com.nimbusds.jose.jwt;
    requires jakarta.mail;
    requires json.smart;
    requires oauth2.oidc.sdk;
    requires org.eclipse.angus.mail;
    requires org.slf4j;

    exports org.tallystick.application;
    exports org.tallystick.application.bootstrap;
    exports org.tallystick.application.mail;
    exports org.tallystick.application.print;
    exports org.tallystick.application.signin;

    opens org.tallystick.application to // the records of its contract
            org.tallystick.core;
}
