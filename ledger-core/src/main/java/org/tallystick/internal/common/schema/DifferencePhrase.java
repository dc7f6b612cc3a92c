package org.tallystick.internal.common.schema;

import java.util.Locale;

/** The message templates of {@link SchemaDifference}, in English and Dutch. */
enum DifferencePhrase {
    NEW_CONTRACT("New contract %s.", "Nieuw contract %s."),
    NOTHING(
            "The calls, queries, events, reasons, tables and labels stay the same. Only the rules can differ.",
            "De opdrachten, vragen, gebeurtenissen, redenen, tabellen en teksten blijven gelijk. Alleen de regels kunnen"
                    + " verschillen."),
    NEW_CALL("New call %s.", "Nieuwe opdracht %s."),
    DROPPED_CALL("The call %s is dropped.", "De opdracht %s vervalt."),
    NEW_QUERY("New query %s.", "Nieuwe vraag %s."),
    DROPPED_QUERY("The query %s is dropped.", "De vraag %s vervalt."),
    WITH_ANSWER("%s, which answers %s", "%s, met als antwoord %s"),
    CHANGED_ANSWER("The answer to %s was %s and becomes %s.", "Het antwoord op %s was %s en wordt %s."),
    NEW_EVENT("New event %s.", "Nieuwe gebeurtenis %s."),
    DROPPED_EVENT(
            "The event %s is no longer emitted. Old ones stay readable.",
            "De gebeurtenis %s wordt niet meer gemeld. Oude blijven leesbaar."),
    NEW_REASON("New reason to revert %s.", "Nieuwe reden van weigering %s."),
    DROPPED_REASON(
            "The reason %s is no longer given. Old receipts stay readable.",
            "De reden %s wordt niet meer gegeven. Oude ontvangstbewijzen blijven leesbaar."),
    NEW_TABLE("New table %s.", "Nieuwe tabel %s."),
    DROPPED_TABLE("The table %s is dropped.", "De tabel %s vervalt."),
    CHANGED_TABLE("The table %s becomes %s.", "De tabel %s wordt %s."),
    CHANGED_VALUES("The table %s held %s, and will hold %s.", "De tabel %s bevatte %s, en gaat %s bevatten."),
    NEW_INDEX(
            "The table %s gets an index by %s. From protocol 3, the keepers build it after the release, and calls and"
                    + " queries that use it revert while more than 100 rows are left.",
            "De tabel %s krijgt een index op %s. Vanaf protocol 3 bouwen de nodes die na de release op, en worden"
                    + " opdrachten en vragen die hem gebruiken geweigerd zolang er meer dan 100 rijen over zijn."),
    KEY_TO_VALUE("%s (from %s to %s)", "%s (van %s naar %s)"),
    UNLISTED("%s, without a list of its keys", "%s, zonder lijst van de sleutels"),
    INDEXED("%s, with an index by %s", "%s, met een index op %s"),
    NEW_PERSONAL("New personal data %s.", "Nieuwe persoonsgegevens %s."),
    DROPPED_PERSONAL(
            "The personal data %s is no longer taken. Old attachments stay readable.",
            "De persoonsgegevens %s worden niet meer aangenomen. Oude bijlagen blijven leesbaar."),
    CHANGED_PERSONAL("The personal data %s becomes %s.", "De persoonsgegevens %s worden %s."),
    IN_CLASS("%s, in the retention class %s", "%s, in de bewaarklasse %s"),
    NEW_RECORD("New record %s.", "Nieuw record %s."),
    NEW_ENUM("New enum %s.", "Nieuwe keuzelijst %s."),
    GROWN_ENUM("The enum %s gets %s.", "De keuzelijst %s krijgt er %s bij."),
    GROWN_RECORD(
            "The record %s gains %s. Old values read as empty there.",
            "Het record %s krijgt er %s bij. In oude waarden is dat leeg."),
    CHANGED_TYPE("%s becomes %s.", "%s wordt %s."),
    NEW_LABEL("%s gets the label %s (%s).", "%s krijgt de tekst %s (%s)."),
    DROPPED_LABEL("%s loses the label %s (%s).", "%s verliest de tekst %s (%s)."),
    CHANGED_LABEL("The label of %s changes from %s to %s (%s).", "De tekst van %s verandert van %s in %s (%s).");

    private final String english;
    private final String dutch;

    DifferencePhrase(String english, String dutch) {
        this.english = english;
        this.dutch = dutch;
    }

    /** The sentence in Dutch for {@code nl}, and otherwise in English. */
    String in(String language, Object... parts) {
        return String.format(Locale.ROOT, language.equals("nl") ? dutch : english, parts);
    }
}
