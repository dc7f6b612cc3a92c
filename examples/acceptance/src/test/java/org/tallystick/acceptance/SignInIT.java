package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.model.AccountId;

/** Staff sign in at the npm package {@code oidc-provider}, in Chromium, under a path prefix. */
class SignInIT extends InBrowser {
    private static final int DESKTOP = 1_280;
    private static final int PHONE = 360;

    private static final String OWN_ACCOUNT = """
        async address => {
          const { SIGN_IN_KEY } = await import(`${address}parts.js`);
          const { Key } = await import(`${address}tallystick.js`);
          return (await Key.load(SIGN_IN_KEY))?.account;
        }""";

    private static final String PREPARE = """
        async () => (await (await import('./kit/operations.js')).write('PrepareTrial')).draftOrder""";

    /** Past the screen, which would not offer it to the preparer. */
    private static final String APPROVE = """
        async order => {
          const { session } = await import('../parts.js');
          const { approveOrder } = await import('./kit/orders.js');
          const { summary } = await session.client.app('ShowOrder', { order });
          return approveOrder(session.client, summary, summary).then(() => 'approved', error => error.reason);
        }""";

    private static final String END_SOON = """
        async () => {
          const { shareSignIn, sharedSignIn } = await import('../parts.js');
          shareSignIn({ ...sharedSignIn(), endsAt: Date.now() + 600_000 });
          dispatchEvent(new StorageEvent('storage'));
        }""";

    @TempDir
    private Path directory;

    private StaffRoomNode node;

    @Test
    void staffSignInWorkAndSignOut() throws Exception {
        try (StaffRoomNode started = new StaffRoomNode(directory);
                OpenIdProcess provider = new OpenIdProcess(started.returnTo(), started.publicKeys())) {
            node = started;
            node.start(provider.issuer, Map.of("levels", "substantial"));
            Page anna = visitor("en", DESKTOP, node.address + "app/#/room/staff");
            failAndThenSignIn(anna);
            Page annaAtHome = signedIn("Anna de Vries", "nl", PHONE, "Aanmelden");
            Page bram = signedIn("Bram Jansen", "en", DESKTOP, "Sign in");

            appoint(anna);
            Object order = anna.evaluate(PREPARE);
            assertThat(bram.evaluate(APPROVE, order)).isEqualTo("NotConfirmed");
            appoint(bram);
            assertThat(annaAtHome.evaluate(APPROVE, order)).isEqualTo("NotConfirmed");
            confirm(annaAtHome, anna, bram);
            assertThat(annaAtHome.evaluate(APPROVE, order)).isEqualTo("SamePerson");
            assertThat(bram.evaluate(APPROVE, order)).isEqualTo("approved");

            renewWithoutLosingWork(annaAtHome);
            shutOut(anna, bram);
            signOutOnTheLedgersPage(anna);
            List.copyOf(browser.contexts()).forEach(context -> context.close());
        }
        assertThat(errors).isEmpty();
        assertNoFileHasASubjectOrAToken();
    }

    @Test
    void aMemberOfTooManyGroupsLearnsWhyAndStaysSignedInElsewhere() throws Exception {
        try (StaffRoomNode started = new StaffRoomNode(directory);
                OpenIdProcess provider = new OpenIdProcess(started.returnTo(), started.publicKeys())) {
            node = started;
            node.start(provider.issuer, Map.of("levels", "substantial"));
            Page atWork = signedIn("Anna de Vries", "en", DESKTOP, "Sign in");

            Page atHome = visitor("nl", PHONE, node.address + "app/");
            atHome.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
            press(atHome, "Aanmelden");
            follow(atHome, "Anna de Vries, in 201 groups");
            see(atHome, "lid van te veel groepen");
            inspect(atHome, "sign-in-too-many-groups-nl");
            assertThat(officers()).containsExactly(accountOf(atWork));

            atHome.click("button.primary");
            follow(atHome, "Anna de Vries, substantial");
            atHome.waitForSelector("[name=note]");
            assertThat(officers()).containsExactlyInAnyOrder(accountOf(atWork), accountOf(atHome));
            List.copyOf(browser.contexts()).forEach(context -> context.close());
        }
        assertThat(errors).isEmpty();
    }

    private static void press(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    private static void follow(Page page, String link) {
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link).setExact(true))
                .click();
    }

    private AccountId accountOf(Page page) {
        return AccountId.fromHex((String) page.evaluate(OWN_ACCOUNT, node.address));
    }

    private List<AccountId> officers() {
        return node
                .cluster
                .node(0)
                .query(new AccessContract.HoldersOf(StaffRoom.ROLE, Optional.empty()))
                .join()
                .stream()
                .map(held -> held.holder().account())
                .toList();
    }

    private Page signedIn(String name, String language, int width, String signIn) {
        Page page = visitor(language, width, node.address + "app/");
        press(page, signIn);
        follow(page, name + ", substantial");
        page.waitForSelector("[name=note]");
        return page;
    }

    private void failAndThenSignIn(Page page) throws IOException {
        inspect(page, "sign-in-card-en");
        press(page, "Sign in");
        follow(page, "Cancel");
        see(page, "The sign-in was cancelled.");

        page.navigate(node.returnTo() + "?code=of-an-attacker&state=of-an-attacker");
        see(page, "was not begun in this tab");

        press(page, "Try again");
        follow(page, "Anna de Vries, low");
        see(page, "not secure enough");
        assertThat(page.url()).isEqualTo(node.returnTo());
        assertThat(officers()).isEmpty();
        inspect(page, "sign-in-refused-en");

        press(page, "Try again");
        follow(page, "Anna de Vries, substantial");
        see(page, "Signed in: officer");
        assertThat(page.url()).isEqualTo(node.address + "app/#/room/staff");
        assertThat(officers()).containsExactly(accountOf(page));
    }

    /** The governors decide what the list of staff proposes. */
    private void appoint(Page page) {
        follow(page, "Staff");
        String[] command = page.textContent("details code").split("=", -1);
        assertThat(command[0]).isEqualTo("tallystick propose call approvals AppointDevice scope");
        node.cluster.decide(new AppointDevice(command[1].replace(" device", ""), AccountId.fromHex(command[2])));
    }

    private void confirm(Page holder, Page... colleagues) throws IOException {
        String before = holder.url();
        follow(holder, "Staff");
        String code = holder.textContent(".device-code");
        holder.click("details:has(code) summary");
        inspect(holder, "sign-in-device-nl");
        holder.navigate(before);
        for (Page colleague : colleagues) {
            colleague.reload();
            press(colleague, "Open Anna de Vries");
            colleague.fill("[name=code]", code);
            colleague.check("form:has([name=code]) [name=sure]");
            inspect(colleague, "sign-in-confirm-en");
            press(colleague, "Confirm a device");
            see(colleague, "Your confirmation is recorded");
        }
        see(colleagues[1], "2 confirmed");
    }

    private void renewWithoutLosingWork(Page page) throws IOException {
        AccountId before = accountOf(page);
        page.fill("[name=note]", "half af");
        page.evaluate(END_SOON);
        see(page, "Uw aanmelding eindigt om");
        inspect(page, "sign-in-ending-nl");

        follow(page, "Verlengen in een nieuw tabblad");
        page.waitForFunction("() => !document.querySelector('header .note')");
        assertThat(page.inputValue("[name=note]")).isEqualTo("half af");
        assertThat(accountOf(page)).isEqualTo(before);

        follow(page, "Staff");
        press(page, "Open Anna de Vries");
        see(page, "Aantal dagen");
        inspect(page, "sign-in-staff-nl");
    }

    private void shutOut(Page supervisor, Page bram) throws IOException {
        supervisor.reload();
        press(supervisor, "Open Bram Jansen");
        supervisor.check("form:has([name=days]) [name=sure]");
        inspect(supervisor, "sign-in-staff-en");
        press(supervisor, "Shut out");
        see(supervisor, "Shut out until");

        assertThat(officers()).doesNotContain(accountOf(bram));
        bram.navigate(node.returnTo() + "#renew");
        see(bram, "You have been shut out");

        press(supervisor, "Open Bram Jansen");
        supervisor.click("summary:text-is('Withdraw')");
        supervisor.getByLabel("This device can never").check();
        press(supervisor, "Yes, go ahead");
        see(supervisor, "after another colleague has shut them out");
    }

    private void signOutOnTheLedgersPage(Page application) throws IOException {
        AccountId account = accountOf(application);
        Page ledger = application.context().newPage();
        ledger.navigate(node.address + "app/");
        follow(ledger, "The ledger");
        ledger.waitForSelector("main .note h2");
        see(ledger, "Anna de Vries");
        assertThat(ledger.getByText("Back to the application").getAttribute("href"))
                .isEqualTo("app/");
        inspect(ledger, "sign-in-ledger-en");

        press(ledger, "Sign out");
        press(ledger, "End the session");
        see(ledger, "You are signed out");
        see(application, "This part is for staff");
        assertThat(officers()).doesNotContain(account);
        assertThat(ledger.evaluate(OWN_ACCOUNT, node.address)).isNull();

        press(ledger, "Sign in");
        follow(ledger, "Cor Smit, substantial");
        see(ledger, "Your account has no role");
    }

    /** Every token from this provider starts with its Base64-encoded header. */
    private void assertNoFileHasASubjectOrAToken() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertThat(Stream.of("subject-of-", "eyJhbGciOi", "de Vries").filter(content::contains))
                        .as("in %s", file)
                        .isEmpty();
            }
        }
    }
}
