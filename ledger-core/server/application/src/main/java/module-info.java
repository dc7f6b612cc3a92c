/**
 * The application kit: operations, dossiers, orders, the journal, sign-in, bank files and spreadsheet import.
 *
 * <p>An application's module must open the packages with its operations and dossiers to this one.
 */
@SuppressWarnings("requires-automatic") // several libraries have no descriptor
module org.tallystick.application {
    requires transitive java.sql;
    requires transitive org.tallystick.node;
    requires com.anyascii;
    requires com.google.zxing;
    requires com.nimbusds.jose.jwt;
    requires java.xml;
    requires json.smart;
    requires oauth2.oidc.sdk;
    requires org.apache.commons.compress;
    requires org.apache.commons.csv;
    requires org.dhatim.fastexcel.reader;
    requires org.iban4j;
    requires org.slf4j;

    exports org.tallystick.application;
    exports org.tallystick.application.bank;
    exports org.tallystick.application.lists;
    exports org.tallystick.application.signin;

    opens org.tallystick.application to // the records of its contract
            org.tallystick.core;
}
