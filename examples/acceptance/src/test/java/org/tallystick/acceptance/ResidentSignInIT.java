package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.ResidentDevices;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.DemoResident;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyForm;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberForm;
import org.tallystick.examples.municipality.families.FamilyOperations.NewFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;

/** A parent of an existing household signs in at {@code oidc-provider}, and gets her credit on her phone without a letter. */
class ResidentSignInIT extends TownBrowser {
    private static final DemoResident PARENT = DemoResident.WITH_SECRECY;
    private static final String CHILD_BSN = "999990068";

    @TempDir
    private Path directory;

    @Test
    void aParentSignsInAndMovesHerCreditToHerPhone() throws Exception {
        speak("nl");
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Inloggen"));
        MemberForm child = new MemberForm(
                Optional.empty(), CHILD_BSN, "Lars Vos", town.today().minusYears(9), Optional.empty());
        ParentForm parent = new ParentForm("M. Vos", "", /* isOtherPerson= */ false, Optional.of(PARENT.bsn()));
        FamilyForm form =
                new FamilyForm("Vos", "Stille Steeg 8, 9999 ST Kerfstede", 100, List.of(parent), List.of(child));
        town.carryOut(new NewFamily(form, "NL91ABNA0417164300", List.of(scheme)));

        try (ResidentBroker broker = new ResidentBroker(town, directory)) {
            Page phone = open("resident");
            press(phone, "Inloggen");
            broker.signIn(phone, PARENT, "low");
            look(phone, "niet veilig genoeg", "level");
            press(phone, "Opnieuw proberen");
            broker.signIn(phone, PARENT);
            look(phone, "Niet op dit apparaat", "signed-in");
            tick(phone, "sure");
            press(phone, "Zet mijn tegoed op deze telefoon");
            read(phone, "Wij bevestigen uw verzoek");

            Page office = officer(0);
            read(office, "wil het tegoed op een telefoon");
            go(office, "office/phones");
            look(office, "M. Vos", "requests");
            press(office, "Vraag akkoord");
            read(office, "Dit wacht op een collega");
            assertThat(approveLatest().failed()).isZero();

            phone.reload();
            press(phone, "Ik heb de code bewaard");
            look(phone, "Betalen", "on-phone");
            press(phone, "Uitloggen");
            phone.getByText("Uitloggen").waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
            read(phone, "Betalen");

            PostalLetter notice = town.printService()
                    .await(
                            DemoTown.TOWN,
                            ResidentDevices.NOTICE_TEMPLATE,
                            letter -> letter.recipient().contains("M. Vos"));
            look(printStation(notice), "Een nieuw apparaat heeft toegang", "notice");
            Page other = open("holder?code=" + notice.code().text());
            press(other, "Begin");
            look(other, "na inloggen", "contest");
            tick(other, "sure");
            press(other, "Blokkeer nu");
            read(other, "Geblokkeerd");
            List.copyOf(browser.contexts()).forEach(context -> context.close());
        }
    }
}
