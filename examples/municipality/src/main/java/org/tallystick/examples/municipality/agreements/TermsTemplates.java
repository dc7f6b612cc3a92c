package org.tallystick.examples.municipality.agreements;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.model.Hash;

/** The organisation's custom templates, saved as raw form values. Built-in templates are part of the web UI. */
public final class TermsTemplates {
    static final Kind<TermsTemplate> KIND = Kind.of(TermsTemplate.class);
    static final int MAX_TEMPLATES = 50;

    private static final int MAX_NAME = 60;

    private final Organisation organisation;

    /** Form values keyed by field name. A template with no values has been deleted. */
    public record TermsTemplate(String name, Map<String, String> values) {}

    /** Lists the templates by name. */
    public record ListTemplates() implements Operation.Read<List<TermsTemplate>> {}

    /** Saves a template, replacing any with the same name. Saving with no values deletes it. */
    public record SaveTemplate(TermsTemplate template) implements Operation.Write<Void> {}

    TermsTemplates(Organisation organisation) {
        this.organisation = organisation;
    }

    List<TermsTemplate> list() {
        return Versions.collectPages(
                        after -> organisation.dossiers().all(TermsTemplate.class, after, Dossiers.MAX_PAGE))
                .stream()
                .map(Version::value)
                .filter(template -> !template.values().isEmpty())
                .sorted(Comparator.comparing(TermsTemplate::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    void save(SaveTemplate operation, WriteRequest request) {
        TermsTemplate template = operation.template();
        WordingValidator.requireLine("templateName", template.name(), 1, MAX_NAME);
        Hash id = organisation.kit().secret("template " + template.name().toLowerCase(Locale.ROOT));
        Optional<Version<TermsTemplate>> old = organisation.dossiers().find(id, TermsTemplate.class);
        if (old.filter(version -> !version.value().values().isEmpty()).isEmpty()) {
            Operation.require(!template.values().isEmpty(), "NotFound");
            Operation.require(list().size() < MAX_TEMPLATES, "TooManyTemplates", "max", MAX_TEMPLATES);
        }
        request.file(old.map(version -> version.revise(template)).orElseGet(() -> Edit.create(id, template)));
    }
}
