package org.tallystick.examples.documents.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.documents.reference.MarkdownTable.code;
import static org.tallystick.examples.documents.reference.MarkdownTable.plain;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.VariableTree;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.application.Branding;
import org.tallystick.application.Definition;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.signin.ResidentSignIn;
import org.tallystick.examples.documents.reference.PublishedSources.Element;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Parameters;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.Setting;
import org.tallystick.node.Setting.Trait;
import org.tallystick.p2p.TransportLimits;
import org.tallystick.p2p.TransportTimings;
import org.tallystick.storage.rocksdb.RocksDbOptions;

/** Generates the tables of settings from their declarations, and those of parameters from the Javadoc and defaults of records. */
final class SettingsReference {
    private static final String STARTER = "tallystick-spring-boot-starter";
    private static final long MEBIBYTE = 1 << 20;

    private final PublishedSources sources;
    private final Map<String, MarkdownTable> tables = new HashMap<>();

    /** An application with all optional parts of the kit. */
    private static final class CompleteApplication extends Application {
        @Override
        public String name() {
            return "complete";
        }

        @Override
        protected void define(Definition application) {}

        @Override
        protected List<String> staffRoles() {
            return List.of("officer");
        }

        @Override
        protected List<Option> ownOptions() {
            List<Option> options = new ArrayList<>(ResidentSignIn.OPTIONS);
            options.addAll(Branding.OPTIONS);
            return options;
        }
    }

    SettingsReference(PublishedSources sources) {
        this.sources = sources;
    }

    Map<String, String> blocks() throws ReflectiveOperationException {
        addSettings();
        for (Record defaults : List.of(
                Parameters.DEFAULT,
                Economy.FeeTerms.DEFAULT,
                RocksDbOptions.defaults(),
                TransportLimits.DEFAULT,
                TransportTimings.DEFAULT)) {
            add(defaults);
        }
        return render();
    }

    /** Returns the tables of the application kit, which has a page of its own. */
    Map<String, String> kitBlocks() {
        new CompleteApplication().options().forEach(this::add);
        return render();
    }

    private Map<String, String> render() {
        Map<String, String> blocks = new HashMap<>();
        tables.forEach((name, table) -> blocks.put(name, table.toString()));
        return blocks;
    }

    private void addSettings() {
        Map<String, Setting> installed = new HashMap<>();
        ExtensionRegistry.discover().settings().forEach(setting -> installed.put(setting.key(), setting));
        for (Element constant :
                sources.elements(VariableTree.class, "static final Setting ").toList()) {
            VariableTree field = (VariableTree) constant.tree();
            if ("Setting".equals(String.valueOf(field.getType()))
                    && field.getInitializer() instanceof MethodInvocationTree call) {
                List<String> literals = call.getArguments().stream()
                        .flatMap(argument -> PublishedSources.literal(argument).stream())
                        .toList();
                if (constant.file().module().artifactId().equals(STARTER)) { // it is not on the class path
                    add(
                            constant,
                            "tallystick." + literals.get(0),
                            Setting.of(literals.get(0), literals.get(1), literals.get(2)));
                } else if (!literals.isEmpty()) {
                    add(constant, literals.get(0), installed.remove(literals.get(0)));
                }
            }
        }
        assertThat(installed).as("settings that are not declared as constants").isEmpty();
    }

    private void add(Element constant, String name, Setting setting) {
        assertThat(setting).as("%s among the settings of the CLI", name).isNotNull();
        assertThat(setting.meaning()).as("the description of %s", name).isNotBlank();
        String module = constant.file().module().artifactId();
        String type = constant.description()
                .meaning()
                .replaceFirst("^An? ", "")
                .replaceFirst("^One", "one")
                .replaceFirst("\\.$", "");
        table(
                        module.equals("tallystick-node") ? groupOf(name) : module,
                        "setting and variable",
                        "type and bounds",
                        "default",
                        "meaning")
                .add(
                        code(name) + "<br>" + code(setting.variable()),
                        type,
                        code(setting.preset()),
                        plain(setting.meaning()) + "." + notesOn(setting));
    }

    private static String groupOf(String key) {
        if (key.startsWith("gateway.")) {
            return "gateway";
        }
        return key.startsWith("host.") || key.equals(Setting.TENANTS.key()) ? "tenants" : "node";
    }

    private static String notesOn(Setting setting) {
        List<String> notes = new ArrayList<>();
        if (setting.is(Trait.HOST_LEVEL)) {
            notes.add("host only");
        } else if (setting.is(Trait.NOT_INHERITED)) {
            notes.add("not inherited");
        }
        if (setting.is(Trait.CLI_ONLY)) {
            notes.add("CLI only");
        }
        return notes.isEmpty() ? "" : " *(" + String.join(", ", notes) + ")*";
    }

    private void add(Option option) {
        String name = Setting.APPLICATION.key() + "." + option.key();
        assertThat(option.meaning()).as("the description of %s", name).isNotBlank();
        String group = option.key().contains(".") ? option.key().split("\\.")[0] : "kit";
        table("application-" + group, "setting and variable", "default", "meaning")
                .add(
                        code(name) + "<br>" + code(Setting.variableOf(name)),
                        code(option.preset()),
                        sentence(plain(option.meaning())));
    }

    private void add(Record defaults) throws ReflectiveOperationException {
        Description description = sources.type(defaults.getClass()).description();
        MarkdownTable table =
                table(defaults.getClass().getSimpleName(), "name", "type", "default", "meaning and bounds");
        for (RecordComponent component : defaults.getClass().getRecordComponents()) {
            String name = component.getName();
            table.add(
                    code(name),
                    code(component.getType().getSimpleName()),
                    format(name, component.getAccessor().invoke(defaults)),
                    sentence(description.parameter(name)));
        }
    }

    private static String format(String name, Object value) {
        if (value instanceof Duration duration) {
            return duration.toMillisPart() == 0 ? duration.toSeconds() + " s" : duration.toMillis() + " ms";
        } else if (value instanceof Number number) {
            boolean isMebibytes = name.contains("Bytes") && number.longValue() % MEBIBYTE == 0;
            return isMebibytes
                    ? number.longValue() / MEBIBYTE + " MiB"
                    : String.format(Locale.ROOT, "%,d", number.longValue());
        }
        return code(value instanceof Bytes bytes ? bytes.toHex() : value);
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private MarkdownTable table(String block, String... headings) {
        return tables.computeIfAbsent(block, unused -> new MarkdownTable(headings));
    }
}
