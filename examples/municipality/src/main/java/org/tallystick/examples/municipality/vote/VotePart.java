package org.tallystick.examples.municipality.vote;

import org.tallystick.application.Definition;
import org.tallystick.application.Pages;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.check.CheckPart;

/** The residents' voting page. It has no operations and talks only to relays, so the service learns nothing about voters. */
public final class VotePart {
    private static final String PROTOCOL_MODULE = "/org/tallystick/ballot/pages/ballot/group.js";

    private VotePart() {}

    /** Serves the protocol's JavaScript. Every node does so, because all pages that show orders import the ballot form. */
    public static void serveProtocol(Definition application) {
        application.files(Pages.under("ballot", VotePart.class.getResource(PROTOCOL_MODULE)));
    }

    /** Serves the library that decodes a letter's QR code in the browser. */
    public static void install(Organisation organisation, Definition application) {
        CheckPart.install(organisation, application);
    }
}
