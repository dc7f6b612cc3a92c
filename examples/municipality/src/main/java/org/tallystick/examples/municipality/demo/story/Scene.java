package org.tallystick.examples.municipality.demo.story;

import java.util.function.Consumer;
import org.tallystick.examples.municipality.demo.MadeUpTown;

/**
 * What all chapters of the story share.
 *
 * @param log takes a line for the reader
 */
record Scene(
        MadeUpTown town,
        Population people,
        SecondBooks books,
        Shopping shopping,
        Payday payday,
        Consumer<String> log) {}
