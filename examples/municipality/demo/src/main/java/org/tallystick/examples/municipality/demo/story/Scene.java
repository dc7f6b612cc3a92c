package org.tallystick.examples.municipality.demo.story;

import java.util.function.Consumer;
import org.tallystick.examples.municipality.demo.DemoTown;

/**
 * Shared context of the school year scenario.
 *
 * @param log takes a line for the reader
 */
record Scene(
        DemoTown town,
        Population people,
        BenefitShadowBooks books,
        Shopping shopping,
        Payday payday,
        Consumer<String> log) {}
