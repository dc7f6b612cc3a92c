package org.tallystick.examples.municipality.books;

import java.util.List;
import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.node.NodeApplication.Option;

/** The link to the financial system: deliveries, payments and netting. */
public final class BooksPart {
    /** Its settings. */
    public static final List<Option> OPTIONS = LinkSettings.OPTIONS;

    private BooksPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
