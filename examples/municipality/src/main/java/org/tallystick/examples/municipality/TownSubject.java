package org.tallystick.examples.municipality;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.application.KitOptions;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/** A feature set that an organisation can enable. The setting {@code application.subjects} lists these in lower case. */
public enum TownSubject {
    /** Kindpakket, Stadjerspas and school costs. */
    BENEFITS,
    /** Agreements, work statements and invoices. */
    AGREEMENTS,
    /** The care log. It needs {@link #AGREEMENTS}, under which care is billed. */
    CARE,
    /** Certificates, the notary, and the ledger suitability advice. */
    PAPERS,
    /** Local polls with a secret ballot. */
    POLLS;

    public static final Option OPTION =
            new Option("subjects", "benefits", "Comma-separated list of benefits, agreements, care, papers and polls");

    /** Parses the subjects from a node's settings, failing with a descriptive error if they are invalid. */
    public static Set<TownSubject> read(Values values) {
        Set<TownSubject> subjects = values.read(OPTION.key(), TownSubject::parse);
        if (!values.text(KitOptions.AUDITS).isEmpty() && !subjects.equals(Set.of(BENEFITS))) {
            throw values.wrong(OPTION.key(), "a node that audits another organisation takes only benefits");
        }
        return subjects;
    }

    private static Set<TownSubject> parse(String list) {
        Set<TownSubject> subjects = EnumSet.noneOf(TownSubject.class);
        for (String word : list.split("[,\\s]+", -1)) {
            subjects.add(Stream.of(values())
                    .filter(subject -> subject.settingName().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "expected benefits, agreements, care, papers or polls, not \"" + word + "\"")));
        }
        if (subjects.contains(CARE) && !subjects.contains(AGREEMENTS)) {
            throw new IllegalArgumentException("care is billed under an agreement, so add agreements");
        }
        return Collections.unmodifiableSet(subjects);
    }

    /** Returns the name used in the setting. */
    public String settingName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
