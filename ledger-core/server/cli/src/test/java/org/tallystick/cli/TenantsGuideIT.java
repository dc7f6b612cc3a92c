package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;

/** Types the commands of {@code features/tenants.md}, in their order. Each host is a process. */
class TenantsGuideIT extends Terminal {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(\\w+)\\$ +(\\S+) (.*?)(?: +#.*)?$");

    /** Maps the guide's placeholders to this run's addresses and ids. */
    private final Map<String, String> placeholders = new HashMap<>();

    private final Map<String, String> outputs = new HashMap<>();

    @Test
    void theCommandsOfTheGuideWork() throws Exception {
        environment.put("TALLYSTICK_TENANTS", "true");
        for (String address :
                List.of("assen.example:30303", "breda.example:30303", "spare.example:30303", "spare.example:30304")) {
            String free = freeAddress();
            while (placeholders.containsValue(free)) {
                free = freeAddress();
            }
            placeholders.put(address, free);
        }
        Jars.build(directory.resolve("app.jar"), Jars.counter(1));

        Matcher command = COMMAND.matcher(Files.readString(Path.of("../../docs/features/tenants.md")));
        while (command.find()) {
            String words = command.group(3);
            for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
                words = words.replace(placeholder.getKey(), placeholder.getValue());
            }
            if (command.group(2).equals("scp")) {
                copyKeys(command.group(1), words);
            } else {
                typeAt(command.group(1), words);
            }
        }

        assertThat(outputs).containsKeys("assen create", "breda create", "assen move", "spare destroy");
        assertThat(outputs.get("assen create")).isEqualTo(outputs.get("breda create"));
        assertThat(directory.resolve("spare/tenants")).isEmptyDirectory();
        mistakesAreExplained();
    }

    private void copyKeys(String from, String words) throws Exception {
        Path target = Files.createDirectories(directory.resolve("spare"));
        for (String file : words.replaceAll(".*\\{|}.*", "").split(",", -1)) {
            Files.copy(directory.resolve(from).resolve(file), target.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private void typeAt(String host, String words) throws Exception {
        if (words.equals("run")) {
            if (host.equals("spare")) {
                environment.put("TALLYSTICK_LISTEN", placeholders.get("spare.example:30303"));
                environment.put("TALLYSTICK_HOST_LISTEN", placeholders.get("spare.example:30304"));
            }
            environment.put("TALLYSTICK_GATEWAY_LISTEN", "127.0.0.1:0");
            start(host);
            until(host, "status", "Tenants: 0");
        } else if (words.contains("status --wait")) { // a warning may outlast its wait on a busy machine
            until(host, words, "The node is finalizing transactions");
        } else if (words.contains("HoldersOf")) {
            until(host, words, "breda");
        } else {
            outputs.put(host + " " + words.split(" ", -1)[1], ok(host, words));
        }
        if (words.startsWith("init assen")) {
            placeholders.put("ACCOUNT", member("account", host, "keys"));
        } else if (words.startsWith("init")) {
            placeholders.put("assen.json", "assen/card.json");
            placeholders.put("breda.json", "breda/card.json");
        } else if (words.startsWith("tenant create")) {
            placeholders.put("ID", member("id", host, "tenant show pair"));
        }
    }

    private void mistakesAreExplained() {
        assertThat(type("spare", "tenant create pair towns.json assen breda").err())
                .contains("was destroyed");
        assertThat(type("assen", "tenant create pair towns.json assen breda").err())
                .contains("has moved to");
        assertThat(type("assen", "tenant create solo towns.json breda").err()).contains("name your own organisation");
        assertThat(ok("breda", "tenant show pair")).containsPattern("/ledgers/pair/#.*" + placeholders.get("ID"));
        assertThat(type("breda", "-t pair store verify").err()).contains("tenant suspend pair");
        assertThat(type("breda", "tenant create solo absent.json breda").err()).contains("there is no template");
        assertThat(type("breda", "tenant set pair gateway.readers=ACCOUNT").err())
                .contains("64 hexadecimal digits");
        // A query, since a call is refused unread as soon as the node notices that its peer is gone.
        assertThat(type("breda", "-t pair query accounts KeysOf account=emmen").err())
                .contains("no account has this name");
        assertThat(type("breda", "-t pair store restore absent").err()).contains("there is no backup");
        assertThat(type("breda", "vote").err()).contains("name a tenant with --tenant");
        assertThat(type("breda", "-t Pair vote").exit()).isEqualTo(Exit.USAGE);
        assertThat(type("breda", "tenant destroy pair " + "0".repeat(64)).exit())
                .isEqualTo(Exit.OTHER_LEDGER);
        assertThat(type("breda", "tenant").exit()).isEqualTo(Exit.USAGE);
        until("breda", "status", "1 need attention");

        ok(
                "breda",
                "tenant template later.json assen/card.json=a:1 breda/card.json=b:1 --time-zone Europe/Amsterdam --jar app.jar");
        List<String> agreed = outputs.get("breda create").lines().toList();
        assertThat(ok("breda", "tenant create pair later.json assen breda --dry-run")
                        .lines())
                .filteredOn(line -> !agreed.contains(line))
                .extracting(line -> line.replaceAll(" .*|[0-9a-f]{64}", ""))
                .containsExactly("date", "parameters", "");
    }
}
