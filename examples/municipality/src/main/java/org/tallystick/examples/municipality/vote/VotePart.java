package org.tallystick.examples.municipality.vote;

import org.tallystick.application.Application.Definition;
import org.tallystick.application.Pages;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.check.CheckPart;

/** The page on which a resident votes. It has no operation: it talks only to relays, so the service learns nothing of a voter. */
public final class VotePart {
    private static final String PROTOCOL_MODULE = "/org/tallystick/ballot/pages/ballot/group.js";

    private VotePart() {}

    /** Serves the JavaScript of the protocol. Every node does, since all pages that show orders import the ballot's form. */
    public static void serveProtocol(Definition application) {
        application.files(Pages.under("ballot", VotePart.class.getResource(PROTOCOL_MODULE)));
    }

    /** Serves the library with which a browser reads a letter's QR code by itself. */
    public static void install(Organisation organisation, Definition application) {
        CheckPart.install(organisation, application);
    }
}
