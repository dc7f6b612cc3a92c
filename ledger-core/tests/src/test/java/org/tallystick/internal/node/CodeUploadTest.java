package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.internal.node.FeeLedger.OWN;
import static org.tallystick.internal.node.FeeLedger.SECOND;
import static org.tallystick.internal.node.FeeLedger.THIRD;
import static org.tallystick.internal.node.FeeLedger.USER;
import static org.tallystick.internal.node.FeeLedger.code;
import static org.tallystick.internal.node.FeeLedger.fee;
import static org.tallystick.internal.node.FeeLedger.id;
import static org.tallystick.internal.node.FeeLedger.until;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Preview;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryContract.RemoveUpload;
import org.tallystick.contract.registry.RegistryContract.UploadPart;
import org.tallystick.contract.registry.RegistryContract.UploadsOf;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Claim;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.fees.Fee;
import org.tallystick.testkit.fees.LimitedFee;
import org.tallystick.testkit.fees.Neighbours;
import org.tallystick.testkit.fees.Overgrown;
import org.tallystick.testkit.sim.SimContracts;

/** How code gets on the ledger and leaves it, and what a governor cannot do to it. */
@Timeout(120)
class CodeUploadTest {
    private static final int PART = UploadPart.MIN_BYTES;

    private final FeeLedger fees = new FeeLedger();
    private final ContractCode second = code(2, 5);
    private final Hash hash = second.hash();
    private final Bytes encoded = second.encode();

    @AfterEach
    void close() {
        fees.close();
    }

    private static void assertReverts(String reason, ThrowingCallable call) {
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(call)
                .extracting(RevertedException::code)
                .isEqualTo(reason);
    }

    private UploadPart part(int offset, Bytes bytes) {
        return new UploadPart(hash, encoded.size(), offset, bytes);
    }

    /** Without the checks of the Java API. */
    private Release uploadUnchecked(ContractCode code) {
        fees.call(OWN, new UploadPart(code.hash(), code.encode().size(), 0, code.encode()));
        return Release.of(code);
    }

    private ContractCode withSchema(String json) {
        return new ContractCode(
                second.id(), 2, Bytes.utf8(json), second.mainClass(), second.settings(), second.classes());
    }

    private static Bytes zeros(int size) {
        return Bytes.wrap(new byte[size]);
    }

    private static long partsInState(Ledger ledger) {
        List<LedgerState.StateEntry> parts = new ArrayList<>();
        try (LedgerState.StateScan scan = ledger.state().scan()) {
            scan.forEach(parts::add);
        }
        return parts.stream()
                .filter(entry -> entry.value().orElseThrow().size() >= PART)
                .count();
    }

    @Test
    void aContractWhoseAccountWasAdmittedInAdvanceBelongsToNoOrganisation() {
        fees.solo.contract(new MembersContract()).contract(new AccessContract());
        Ledger ledger = fees.open();
        ContractCode code = LedgerGovernance.codeOf(new Neighbours.Asking());
        AccountId contract = code.id().account();
        fees.decide(
                OWN,
                SECOND,
                new MembersContract.AdmitOrganisation("rogue"),
                new MembersContract.AdmitAccount("rogue", id(USER)),
                new AccessContract.Grant(
                        new AccessContract.Holder(MembersContract.GATEKEEPER, id(USER), "rogue"),
                        AccessContract.Terms.UNLIMITED));
        fees.call(USER, new MembersContract.AdmitAccount("rogue", contract));
        Hash euro = fees.call(OWN, new TokenContract.Issue("EUR", id(OWN), Amount.of(100)));
        fees.call(OWN, new TokenContract.Approve(euro, contract, Amount.of(50), Instant.parse("2999-01-01T00:00:00Z")));

        fees.decide(OWN, SECOND, fees.upload(OWN, code));
        until(() -> ledger.query(new RegistryContract.AllVersions())
                        .join()
                        .versionOf(code.id().name())
                > 0);

        assertThat(ledger.query(new MembersContract.OrganisationOf(contract)).join())
                .isEmpty();
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(() -> fees.call(USER, new MembersContract.RemoveAccount("rogue", contract)));
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(() -> fees.call(USER, new MembersContract.AdmitAccount("rogue", contract)))
                .withMessageContaining("GrantToGuest");
        fees.decide(OWN, SECOND, new MembersContract.RemoveOrganisation("rogue"));
        assertThat(ledger.query(new TokenContract.AllowanceOf(euro, id(OWN), contract))
                        .join())
                .map(TokenContract.Allowance::amount)
                .contains(Amount.of(50));
    }

    @Test
    void missingPartsAndWrongBytesRevertWithTheirReasons() {
        fees.open();
        assertReverts("WrongSender", () -> fees.call(USER, part(0, encoded)));
        assertReverts("CodeNotUploaded", () -> fees.decide(OWN, SECOND, Release.of(second)));
        fees.call(OWN, part(0, encoded.slice(0, PART)));
        assertReverts("UnexpectedPart", () -> fees.call(OWN, part(2 * PART, zeros(PART))));
        assertReverts("UnexpectedPart", () -> fees.call(OWN, part(0, zeros(PART))));
        assertReverts("WrongHash", () -> fees.call(OWN, part(PART, zeros(encoded.size() - PART))));
        assertReverts("CodeIncomplete", () -> fees.decide(OWN, SECOND, Release.of(second)));
        assertReverts("MalformedCode", () -> fees.call(OWN, new UploadPart(Sha256.hash(zeros(9)), 9, 0, zeros(9))));
        assertThatThrownBy(() -> part(0, zeros(PART - 1))).hasMessageContaining("at least 1024 bytes");
    }

    @Test
    void aReleaseMustFitItsCodeAndTheSchemasOfThePast() {
        fees.open();
        Optional<Hash> uploaded = fees.upload(OWN, second).code();
        String swapped = second.schema().toUtf8().replace("\"cents\"", "\"euros\"");

        assertReverts("OtherCode", () -> fees.decide(OWN, SECOND, new Release("fee", 3, uploaded, 0)));
        assertReverts("OtherCode", () -> fees.decide(OWN, SECOND, new Release("tax", 2, uploaded, 0)));
        assertReverts("CodeNeeded", () -> fees.decide(OWN, SECOND, new Release("fee", 2, Optional.empty(), 0)));
        assertReverts("PartOfProtocol", () -> fees.decide(OWN, SECOND, new Release("access", 1, uploaded, 0)));
        for (String schema : List.of(swapped, "{", "")) {
            assertReverts("SchemaConflict", () -> fees.decide(OWN, SECOND, uploadUnchecked(withSchema(schema))));
        }
    }

    @Test
    void aGovernorNeitherSpoilsNorRemovesTheUploadOfAnother() {
        Ledger ledger = fees.open();
        fees.call(THIRD, part(0, zeros(PART)));
        Release release = fees.upload(OWN, second);
        assertReverts("WrongSender", () -> fees.call(THIRD, new RemoveUpload(id(OWN), hash)));

        fees.decide(OWN, SECOND, release.from(1_000));

        assertReverts("CodeNotUploaded", () -> fees.call(OWN, new RemoveUpload(id(OWN), hash)));
        assertReverts("AlreadyReleased", () -> fees.call(OWN, part(0, zeros(PART))));
        fees.call(THIRD, new RemoveUpload(id(THIRD), hash));
        assertThat(ledger.governance().code(hash).join()).contains(second);
    }

    @Test
    void eachGovernorHasItsOwnSpaceAndAFormerOnesUploadsCanBeRemoved() {
        Ledger ledger = fees.open();
        for (int i = 0; i < 8; i++) {
            Hash any = Sha256.hash(zeros(i));
            fees.call(THIRD, new UploadPart(any, 2 * PART, 0, zeros(PART)));
            if (i < 4) {
                fees.call(SECOND, new UploadPart(any, ContractCode.MAX_BYTES, 0, zeros(PART)));
            }
        }
        assertReverts("TooManyUploads", () -> fees.call(THIRD, part(0, encoded)));
        assertReverts("TooManyUploads", () -> fees.call(SECOND, part(0, encoded)));
        fees.upload(OWN, second);

        fees.decide(OWN, SECOND, new Change.RemoveGovernor(id(THIRD)));
        until(() -> ledger.config().epoch() == 1);
        fees.call(OWN, new RemoveUpload(id(THIRD), Sha256.hash(zeros(0))));
        assertThat(ledger.query(new UploadsOf(id(THIRD))).join()).hasSize(7);
    }

    @Test
    void anUploadFitsTheSmallestTransactionsAndContinuesWhereItBrokeOff() {
        fees.solo.parameters(Parameters.DEFAULT.toBuilder()
                .maxTransactionBytes(4_096)
                .maxResourceLimit(100_000)
                .build());
        Ledger ledger = fees.open();
        fees.call(OWN, part(0, encoded.slice(0, 3 * PART)));
        fees.call(SECOND, part(0, zeros(3 * PART)));

        fees.upload(OWN, second);
        fees.upload(SECOND, second);

        int resumed = ledger.query(new UploadsOf(id(OWN))).join().get(0).parts();
        int begunAgain = ledger.query(new UploadsOf(id(SECOND))).join().get(0).parts();
        assertThat(resumed).isEqualTo(begunAgain - 1).isGreaterThan(2);
        fees.release(second);
    }

    @Test
    void codeLeavesTheStateWhenItIsCancelledOrReplacedAndItsSchemaStays() {
        Ledger ledger = fees.open();
        fees.decide(OWN, SECOND, fees.upload(OWN, second).from(1_000));
        fees.decide(OWN, SECOND, new RegistryContract.CancelRelease("fee"));
        assertThat(partsInState(ledger)).isZero();

        fees.release(second);
        fees.release(code(3, 7));
        fees.call(USER, new Fee.Sell(100));

        assertThat(partsInState(ledger)).isEqualTo(1);
        assertThat(ledger.governance().code(hash).join()).isEmpty();
        var schema = ledger.prove(ProofRequest.ledgerValue(StateKeys.schema(second.id(), 2)))
                .join()
                .resultOrThrow();
        assertThat(((Claim.Held) schema.claims().get(0)).value()).contains(second.schema());
    }

    @Test
    void whatCannotBeReleasedIsRejectedBeforeAnythingIsUploaded() {
        Ledger ledger = fees.open();
        ContractCode counter = SimContracts.code(1);

        assertThatThrownBy(ledger.governance().release(ledger.account(OWN), List.of(counter, code(1, 2)))::join)
                .hasMessageContaining("version 1 is active; set the contract's version to 2");
        assertThat(ledger.query(new UploadsOf(id(OWN))).join()).isEmpty();
    }

    @Test
    void oneProposalReleasesSeveralContractsWithFurtherCalls() {
        Ledger ledger = fees.open();
        var opened = ledger.governance()
                .release(ledger.account(OWN), List.of(second, SimContracts.code(1)), Release.builtIn(TokenContract.ID))
                .join();

        assertThat(opened.proposal().calls()).hasSize(3);
        Preview preview =
                ledger.governance().preview(opened.proposal(), Locale.ENGLISH).join();
        assertThat(preview.releases()).map(Preview.CodeReview::release).isEqualTo(opened.releases());
    }

    @Test
    void aComingVersionIsReplacedOnlyTogetherWithItsCancellation() {
        Ledger ledger = fees.open();
        LedgerGovernance governance = ledger.governance();
        fees.decide(OWN, SECOND, fees.upload(OWN, second).from(1_000));
        assertThatThrownBy(governance.release(ledger.account(OWN), fee(2, 6))::join)
                .hasMessageContaining("version 2 of fee is pending");

        var opened = governance
                .release(ledger.account(OWN), fee(2, 6), new RegistryContract.CancelRelease("fee"))
                .join();

        assertThat(governance.preview(opened.proposal(), Locale.ENGLISH).join().toString())
                .contains("percent=6")
                .doesNotContain("WOULD");
    }

    @Test
    void aReleaseMustLeaveTheQueriesThatOtherContractsAskWithTheirContract() {
        fees.solo.code(LedgerGovernance.codeOf(new Neighbours.Asking()));
        LedgerGovernance governance = fees.open().governance();
        ContractCode namesake = LedgerGovernance.codeOf(new Neighbours.Namesake());

        assertThat(governance.review(second, Locale.ENGLISH).join().problems()).isEmpty();
        assertThat(governance.review(namesake, Locale.ENGLISH).join().problems())
                .singleElement()
                .asString()
                .contains("asking calls or queries fee with the class " + Fee.Total.class.getName());
    }

    @Test
    void aComingVersionCountsAmongThoseThatAsk() {
        LedgerGovernance governance = fees.open().governance();
        ContractCode asking = LedgerGovernance.codeOf(new Neighbours.Asking());
        ContractCode namesake = LedgerGovernance.codeOf(new Neighbours.Namesake());
        fees.decide(OWN, SECOND, fees.upload(OWN, asking).from(1_000));

        assertThat(governance.review(namesake, Locale.ENGLISH).join().problems())
                .singleElement()
                .asString()
                .contains("asking calls or queries fee");
    }

    @Test
    void contractsThatAreReleasedTogetherAreReviewedTogether() {
        Ledger ledger = fees.open();
        LedgerGovernance governance = ledger.governance();
        ContractCode asking = LedgerGovernance.codeOf(new Neighbours.Asking());
        ContractCode namesake = LedgerGovernance.codeOf(new Neighbours.Namesake());

        assertThat(governance.review(List.of(asking, second), Locale.ENGLISH).join())
                .flatMap(Preview.CodeReview::problems)
                .isEmpty();
        assertThatThrownBy(governance.release(ledger.account(OWN), List.of(namesake, asking))::join)
                .hasMessageContaining("asking calls or queries fee with the class");
        assertThat(governance.code(namesake.hash()).join()).isEmpty();

        var proposal = governance.proposal(uploadUnchecked(asking), fees.upload(SECOND, namesake));
        assertThat(governance.preview(proposal, Locale.ENGLISH).join().releases())
                .flatMap(Preview.CodeReview::problems)
                .satisfiesExactly(
                        ofAsking -> assertThat(ofAsking).contains("queries fee and namesake", "only one of them"),
                        ofNamesake -> assertThat(ofNamesake).contains("give your record another class name"));
    }

    @Test
    void aMalformedSignatureThatTheJvmIgnoresBreaksNoReview() {
        LedgerGovernance governance = fees.open().governance();
        SortedMap<String, Bytes> classes = new TreeMap<>(second.classes());
        ClassWriter odd = new ClassWriter(0);
        odd.visit(Opcodes.V17, Opcodes.ACC_FINAL, "org/example/Odd", "<", "java/lang/Object", null);
        classes.put("org.example.Odd", Bytes.wrap(odd.toByteArray()));
        ContractCode code =
                new ContractCode(second.id(), 2, second.schema(), second.mainClass(), second.settings(), classes);
        Release release = uploadUnchecked(code);

        Preview preview =
                governance.preview(governance.proposal(release), Locale.ENGLISH).join();
        assertThat(preview.toString()).contains(code.hash().toHex());
        fees.release(code);
        assertThat(governance.review(code(3, 7), Locale.ENGLISH).join().problems())
                .isEmpty();
    }

    @Test
    void aPreviewUsesTheLabelsThatTheVotersSawAndNotThoseInTheClasses() {
        LedgerGovernance governance = fees.open().governance();
        ContractSchema real = SchemaHistory.parse(second.schema());
        ContractSchema declared = new ContractSchema(
                real.contract(),
                real.version(),
                real.calls(),
                real.queries(),
                real.events(),
                real.reasons(),
                real.tables(),
                real.personal(),
                new TreeMap<>(Map.of("en", new TreeMap<>(Map.of("Sell", "As reviewed: {cents}.")))));
        fees.release(withSchema(declared.toJson()));

        Preview preview = governance
                .preview(governance.proposal(new Fee.Sell(100)), Locale.ENGLISH)
                .join();

        assertThat(preview.sentences()).containsExactly("As reviewed: 100.");
    }

    @Test
    @Timeout(20)
    @Tag("slow")
    void settingsThatGrowExponentiallyDoNotHoldUpAReview() throws Exception {
        SortedMap<String, Bytes> classes = new TreeMap<>();
        for (Class<?> type : Overgrown.class.getNestMembers()) {
            try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                classes.put(type.getName(), Bytes.wrap(in.readAllBytes()));
            }
        }
        ContractCode code =
                new ContractCode(second.id(), 2, second.schema(), Overgrown.class.getName(), zeros(1), classes);

        assertThat(fees.open().governance().review(code, Locale.ENGLISH).get().difference())
                .contains("Settings: 00");
        assertThatThrownBy(() -> new RecordContract("overgrown", 1) {
                    {
                        value("tree", Overgrown.Tree.class);
                    }
                })
                .hasMessageContaining("more than 100000 parts");
    }

    @Test
    void settingsWithAnEndlesslyNestedTypeBreakNoReview() throws Exception {
        String nested = "La<".repeat(12_000) + "La;" + ">;".repeat(12_000);
        SortedMap<String, Bytes> classes = new TreeMap<>(second.classes());
        ClassWriter out = new ClassWriter(0);
        ClassVisitor nesting = new ClassVisitor(Opcodes.ASM9, out) {
            @Override
            public RecordComponentVisitor visitRecordComponent(String name, String descriptor, String signature) {
                return super.visitRecordComponent(name, descriptor, nested);
            }
        };
        new ClassReader(classes.get(Fee.Settings.class.getName()).toArray()).accept(nesting, 0);
        classes.put(Fee.Settings.class.getName(), Bytes.wrap(out.toByteArray()));
        ContractCode code =
                new ContractCode(second.id(), 2, second.schema(), second.mainClass(), second.settings(), classes);

        assertThat(fees.open().governance().review(code, Locale.ENGLISH).get().difference())
                .contains("Settings: " + second.settings().toHex());
    }

    @Test
    void aJarIsReleasedAndComparedWithAnOwnBuild(@TempDir Path directory) throws Exception {
        Ledger ledger = fees.open();
        ContractCode limited = LedgerGovernance.codeOf(new LimitedFee());
        Path jar = directory.resolve("fee.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (var entry : limited.classes().entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey().replace('.', '/') + ".class"));
                out.write(entry.getValue().toArray());
            }
        }

        var opened = ledger.governance().release(ledger.account(OWN), jar).join();

        assertThat(opened.releases()).containsExactly(Release.of(limited));
        Hash hash = limited.hash();
        ContractCode own = LedgerGovernance.codeOf(new LimitedFee());
        List<String> differences = ledger.governance().compare(hash, own).get();
        assertThat(differences).isEmpty();
        assertThat(ledger.governance().compare(limited.hash(), second).join())
                .contains("the settings differ", "class " + LimitedFee.class.getName() + " is not in your build");
    }

    @Test
    void aPreviewShowsHashAndDifferenceAndAnApprovalNoticesCodeThatWasNotSeen() {
        Ledger ledger = fees.open();
        LedgerGovernance governance = ledger.governance();
        ContractCode limited = LedgerGovernance.codeOf(new LimitedFee());
        fees.propose(SECOND, new RegistryContract.CancelRelease("fee"), Release.of(limited)); // the first call reverts
        OpenProposal open = governance.status().join().orElseThrow().open().get(0);
        Preview blind = governance.preview(open.proposal(), Locale.ENGLISH).join();
        assertThat(blind.toString()).contains(limited.hash().toHex(), "the code is not on the ledger");

        fees.upload(SECOND, limited);

        assertThat(governance.approve(ledger.account(OWN), open, blind).join())
                .anyMatch(line -> line.startsWith("+ fee: ") && line.contains("Checked"));
    }

    @Test
    void classesThatFailTheCheckAreShownAndNeverAnnouncedButDecideNoReceipt() {
        Ledger ledger = fees.open();
        SortedMap<String, Bytes> classes = new TreeMap<>(second.classes());
        classes.put(second.mainClass(), zeros(100));
        ContractCode broken =
                new ContractCode(second.id(), 2, second.schema(), second.mainClass(), second.settings(), classes);
        Release release = uploadUnchecked(broken);

        Preview preview = ledger.governance()
                .preview(ledger.governance().proposal(release), Locale.ENGLISH)
                .join();
        assertThat(preview.obstacle()).isEmpty();
        assertThat(preview.toString()).contains("WOULD NOT RUN").doesNotContain("registry.parts");

        fees.decide(OWN, SECOND, release);
        assertThat(fees.awaitFinding(Health.Cause.OTHER_VERSION).text()).contains("cannot be loaded");
        assertThat(fees.call(USER, new Fee.Sell(100))).isEqualTo(1);
    }
}
