package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.TallystickCli;

/** Follows {@code application-kit.md} with javac instead of Maven, and a standalone node in a separate process. */
@Timeout(300)
class ApplicationGuideIT extends InBrowser {
    private static final Path GUIDE = Path.of("../../examples/municipality/docs/kit/application-kit.md");
    private static final Pattern FILE =
            Pattern.compile("[Ss]ave \\w+ as\\s`([^`]+)`:\n\n```\\w*\n(.*?)```", Pattern.DOTALL);
    private static final Pattern COMMAND = Pattern.compile("(?m)^tallystick (.*)$");
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String FIRST_ACCOUNT = "NL39 RABO 0300 0652 64";
    private static final String SECOND_ACCOUNT = "NL02 ABNA 0123 4567 89";

    @TempDir
    private Path folder;

    private Process node;
    private String gateway;

    @AfterEach
    void stopTheNode() throws InterruptedException {
        if (node != null) {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void anEmptyFolderBecomesAnApplicationInWhichTwoOfficersChangeAnAccount() throws Exception {
        String guide = Files.readString(GUIDE);
        for (MatchResult file : FILE.matcher(guide).results().toList()) {
            Path path = folder.resolve(file.group(1));
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.group(2));
        }
        compile();
        for (MatchResult command : COMMAND.matcher(guide).results().toList()) {
            type(command.group(1));
        }
        String address = gateway + TownGuide.found("Open `http://[\\d.:]+(\\S+)`", guide);
        Page anna = signIn(address, "Anna de Vries");
        Page bram = signIn(address, "Bram Jansen");

        enter(anna, "NL39RABO0300065265", "That is not an IBAN.");
        enter(anna, FIRST_ACCOUNT, "This waits for a colleague.");
        assertThat(anna.innerText("main")).doesNotContain(FIRST_ACCOUNT);
        openWaitingOrder(bram);
        approve(bram);
        anna.reload();
        see(anna, FIRST_ACCOUNT);

        enter(anna, SECOND_ACCOUNT, "This waits for a colleague.");
        openWaitingOrder(bram);
        see(bram, "Bakkerij Smit");
        assertThat(bram.locator("del").allTextContents()).containsExactly(FIRST_ACCOUNT);
        assertThat(bram.locator("ins").allTextContents()).containsExactly(SECOND_ACCOUNT);
        bram.screenshot(
                new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target/screenshots/approval.png")));
        approve(bram);
        anna.reload();
        see(anna, SECOND_ACCOUNT);
        anna.click("nav >> text=Journal");
        anna.waitForSelector("td:has-text('Approved an order')");
        assertThat(errors).isEmpty();
    }

    private void compile() {
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String source = folder.resolve("src/main/java/example/Suppliers.java").toString();
        String classes = folder.resolve("target/classes").toString();
        int code = ToolProvider.getSystemJavaCompiler()
                .run(null, messages, messages, "-proc:none", "-cp", CLASS_PATH, "-d", classes, source);
        assertThat(code).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    }

    /** The short commands run in this JVM, which lacks the application, as the guide's second terminal does. */
    private void type(String command) throws IOException {
        if (command.equals("run")) {
            startTheNode();
            return;
        }
        String[] words = Stream.concat(
                        Stream.of("-d", folder.resolve("ledger").toString()), Stream.of(command.split(" ")))
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        assertThat(TallystickCli.run(output, output, words))
                .as("%s: %s%n%s", command, output, Files.readString(folder.resolve("node.log")))
                .isZero();
    }

    private void startTheNode() throws IOException {
        ProcessBuilder program = new ProcessBuilder(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                String.join(File.pathSeparator, CLASS_PATH, "target/classes", "src/main/resources"),
                TallystickCli.class.getName(),
                "run"));
        program.environment().put("TALLYSTICK_LISTEN", "127.0.0.1:0");
        program.environment().put("TALLYSTICK_GATEWAY_LISTEN", "127.0.0.1:0");
        node = program.directory(folder.toFile())
                .redirectError(folder.resolve("node.log").toFile())
                .start();
        String started = node.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(started).as(Files.readString(folder.resolve("node.log"))).contains("Block explorer");
        gateway = TownGuide.found("Block explorer: (http://[\\d.:]+)", started);
    }

    private Page signIn(String address, String name) {
        Page page = visitor("en", 1_000, address);
        page.click("main button");
        page.click("button[aria-label*='" + name + "']");
        page.waitForSelector("[name=iban]");
        return page;
    }

    private static void enter(Page page, String iban, String response) {
        page.fill("[name=name]", "Bakkerij Smit");
        page.fill("[name=iban]", iban);
        button(page, "Prepare").click();
        see(page, response);
    }

    private static void openWaitingOrder(Page page) {
        page.click("nav >> text=Approvals");
        page.click("tr:has-text('Waits for approval') a");
        button(page, "Approve").waitFor();
    }

    private static void approve(Page page) {
        page.getByLabel("I have checked the steps").check();
        button(page, "Approve").click();
        page.waitForSelector(".badge:text-is('Carried out')");
    }

    private static Locator button(Page page, String label) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(label).setExact(true));
    }
}
