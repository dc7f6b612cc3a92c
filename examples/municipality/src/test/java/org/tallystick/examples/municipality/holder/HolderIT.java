package org.tallystick.examples.municipality.holder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.application.Staff;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Decline;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Patience;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.holder.HolderOperations.LetterStanding;
import org.tallystick.examples.municipality.holder.HolderOperations.LinkRights;
import org.tallystick.examples.municipality.holder.HolderOperations.MovePhone;
import org.tallystick.examples.municipality.holder.HolderOperations.MyFamily;
import org.tallystick.examples.municipality.holder.HolderOperations.MyHistory;
import org.tallystick.examples.municipality.holder.HolderOperations.RelayDeeds;
import org.tallystick.examples.municipality.holder.HolderOperations.ReportTakeover;
import org.tallystick.examples.municipality.letters.LetterOperations.AnnouncedRight;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.ListPrintRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenNotices;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.RunView;
import org.tallystick.examples.municipality.requests.RequestOperations.ComplaintView;
import org.tallystick.examples.municipality.requests.RequestOperations.ListComplaints;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Letters, activation and recovery, over HTTP. */
class HolderIT {
    private static MadeUpTown town;
    private static Scheme scheme;

    @BeforeAll
    static void start() {
        town = SharedTown.get();
        scheme = SchemeDesk.create(town, SchemeDesk.budget("Letters"));
    }

    private static void refused(String reason, Runnable action) {
        assertThatThrownBy(action::run).hasMessage(reason);
    }

    private static PrintedCode newRecoveryCode() {
        return PrintedCode.random(HolderOperations.RECOVERY_KIND);
    }

    @Test
    void oneOfficerAloneNeverSeesACode() {
        Resident family = Residents.household(town, scheme);
        PreparedRuns prepared = town.officer(0).call(new PrepareLetters(List.of(family.id())));
        OpenLetters open = new OpenLetters(prepared.runs().get(0));
        Hash order = town.officer(0).submit(prepared.order());
        refused("NotFound", () -> town.officer(0).call(open));
        town.officer(1).approve(order);
        refused("NotThePrinter", () -> town.officer(1).call(open));

        DecisionLetter letter = town.officer(0).call(open).get(0);
        assertThat(Postroom.codeOf(letter)).isEqualTo(family.letter());
        assertThat(letter.lastDayToObject()).isEqualTo(letter.date().plusWeeks(6));
        assertThat(letter.rights()).extracting(AnnouncedRight::granted).containsExactly(Quantity.cents(30_000));
        refused("OwnNotices", () -> town.officer(0).call(new OpenNotices(open.run())));
        assertThat(town.officer(1).call(new OpenNotices(open.run())).get(0).code())
                .isEmpty();

        Phone.activate(town, family.letter());
        assertThat(town.officer(0).call(open).get(0).code()).isEmpty();
        assertThat(Postroom.print(town, family.id()).get(0).code()).isEmpty();
    }

    @Test
    void aPrinterWhoUsesALetterIsSeenByFamilyAndAuditor() {
        Resident family = Residents.household(town, scheme);
        PrintedCode code = Postroom.codeOf(Postroom.print(town, family.id()).get(0));
        Phone thief = Phone.activate(town, code, newRecoveryCode());
        AccountId card = thief.family().rights().get(0).card().orElseThrow();

        refused("UsedLetter", () -> Phone.activate(town, code, newRecoveryCode()));
        ApplicationClient parent = town.client(LetterKeys.signInKey(code));
        assertThat(parent.call(new LetterStanding()).used()).isPresent();
        refused("NotAllowed", () -> parent.call(new MyFamily()));
        parent.call(new ReportTakeover());
        parent.call(new ReportTakeover());
        refused("NotAllowed", thief::family);
        town.catchUp();
        assertThat(town.query(new CardOf(card)).orElseThrow().isActive()).isFalse();

        Supplier<Optional<ComplaintView>> audited =
                () -> town.auditor().call(new ListComplaints(0)).complaints().stream()
                        .filter(found -> found.household().equals(family.id()))
                        .findFirst();
        Patience.await("the complaint at the auditor's", () -> audited.get().isPresent());
        ComplaintView complaint = audited.get().orElseThrow();
        assertThat(complaint.involved()).extracting(Staff::name).containsExactly(MadeUpTown.OFFICERS.get(0));
        RunView run = town.auditor().call(new ListPrintRuns(0)).runs().get(0);
        assertThat(run.printer().name()).isEqualTo(MadeUpTown.OFFICERS.get(0));
        assertThat(run.seen()).singleElement().matches(seen -> seen.household().equals(family.id()) && seen.isEarly());
    }

    @Test
    void aNewPhoneEndsTheOldOneAndALetterWorksOnce() {
        Resident family = Residents.household(town, scheme);
        Phone old = Phone.activate(town, family.letter());
        PrivateKey oldKey = old.keyOf(family.right(scheme));
        assertThat(Phone.activate(town, family.letter()).family()).isEqualTo(old.family());
        assertThat(new Phone(town, old.recoveryCode())
                        .keyOf(family.right(scheme))
                        .publicKey())
                .isEqualTo(oldKey.publicKey());

        Phone next = old.moveToNewPhone();
        refused("NotAllowed", old::family);
        refused("NotAllowed", () -> town.client(oldKey).call(new MyFamily()));
        refused("OldCode", () -> old.client().call(new MovePhone(new AccountId(Secrets.random()))));
        assertThat(town.client(next.keyOf(family.right(scheme)))
                        .call(new MyHistory(0))
                        .phones())
                .hasSize(2);
    }

    @Test
    void aStolenPhoneCannotLockItsOwnerOut() {
        Resident family = Residents.household(town, scheme);
        Phone stolen = Phone.activate(town, family.letter());
        Phone thief = stolen.moveToNewPhone().moveToNewPhone();

        new Phone(town, stolen.recoveryCode()).client().call(new ReportTakeover());
        refused("NotAllowed", thief::family);
        refused("BlockedLetter", () -> Phone.activate(town, family.letter(), newRecoveryCode()));

        Phone own = Phone.activate(town, Postroom.replace(town, family.id(), Parent.FIRST));
        assertThat(own.family().rights())
                .singleElement()
                .matches(right -> right.card().isPresent());
        refused("UnknownCode", () -> thief.client().call(new ReportTakeover()));
        refused("UnknownCode", () -> Phone.activate(town, PrintedCode.random(LetterKeys.KIND)));
    }

    @Test
    void aPhoneLinksAndRelaysOnlyForItsOwnRights() {
        Resident family = Residents.household(town, scheme);
        Resident other = Residents.household(town, scheme);
        Phone phone = Phone.activate(town, family.letter());
        Phone stranger = Phone.activate(town, other.letter());
        Signed<Instruction> foreign = stranger.instruct(other.right(scheme), new Decline());
        refused("NoRight", () -> phone.client().call(new RelayDeeds(List.of(foreign))));
        Claim claim = new Claim(Secrets.random(), Trade.SCHOOL.product(), Quantity.cents(100));
        refused(
                "NotAllowed",
                () -> phone.client().call(new RelayDeeds(List.of(phone.instruct(family.right(scheme), claim)))));
        refused(
                "NotAllowed",
                () -> town.client(LetterKeys.signInKey(family.letter())).call(new LinkRights(List.of())));
    }
}
