package org.tallystick.examples.municipality.care;

import java.util.List;
import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The care log. */
public final class CarePart {
    /** The role of those who plan the care. */
    public static final String OFFICE = "care-office";

    /** The role of those who log visits. */
    public static final String CARER = "carer";

    /** The role that gives extra hours. */
    public static final String MIDWIFE = "midwife";

    /** The roles of staff that it adds to those of {@link Organisation}. */
    public static final List<String> STAFF_ROLES = List.of(OFFICE, CARER, MIDWIFE);

    private CarePart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
