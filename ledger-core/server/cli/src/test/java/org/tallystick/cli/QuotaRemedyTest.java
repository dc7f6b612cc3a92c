package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.SetQuota;
import org.tallystick.contract.store.LogContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Health warns before a quota runs out, and its remedy works as printed. */
@Timeout(300)
@Tag("slow")
class QuotaRemedyTest {
    private static final long PLENTY = 1L << 30;

    @TempDir
    private Path directory;

    private NodeSettings settings;
    private Ledger ledger;

    private static PrivateKey freshKey() {
        return PrivateKey.generate(new SecureRandom());
    }

    @BeforeEach
    void openLedger() {
        settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString(), Setting.LISTEN, "127.0.0.1:0"));
        var validator = settings.createKeys().validator("delft");
        Governor governor = new Governor(
                "delft",
                AccountCodec.idOf(settings.account().publicKey()),
                freshKey().publicKey());
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("towns", List.of())
                        .protocol(3)
                        .closedNetwork()
                        .validator(validator)
                        .governance(new Governance(List.of(governor), 1, 1))
                        .build());
        ledger = settings.builder(List.of()).open();
        decide(new AdmitOrganisation("gouda"), new AdmitOrganisation("'s-Gravenhage zuid"));
    }

    @AfterEach
    void closeLedger() {
        ledger.close();
    }

    private void decide(Call<?>... calls) {
        ledger.account(settings.account())
                .call(new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                .join();
    }

    private QuotaUse useOf(AccountClient account) {
        return ledger.query(new QuotaOf(account.id())).join().get(0);
    }

    private List<Finding> warnings() {
        return ledger.health().findings(Cause.QUOTA_NEARLY_USED);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"gouda, per day", "'s-Gravenhage zuid, of state", "\"\", of state"})
    void theProposalInTheWarningRaisesTheQuota(String organisation, String limit) throws Exception {
        PrivateKey key = freshKey();
        decide(new AdmitAccount(organisation, AccountCodec.idOf(key.publicKey())));
        AccountClient clerk = ledger.account(key);
        clerk.call(new LogContract.Append("notes", "x".repeat(5_000))).join();
        boolean isDaily = limit.equals("per day");
        long used = isDaily ? useOf(clerk).bytesUsed() : useOf(clerk).stateUsed();
        decide(new SetQuota(organisation, Optional.of(quota(isDaily, used * 100 / 78))));
        assertThat(warnings()).isEmpty();

        long tight = used * 100 / 82;
        decide(new SetQuota(organisation, Optional.of(quota(isDaily, tight))));
        assertThat(warnings()).hasSize(1);
        Finding warning = warnings().get(0);
        assertThat(warning.text()).contains(organisation, "80%", tight + " bytes " + limit);
        run(DocumentedCommand.inText("", "", warning.remedy(), Set.of()).get(0).args());

        assertThat(useOf(clerk).quota()).isEqualTo(quota(isDaily, 2 * tight));
        assertThat(warnings()).isEmpty();
        decide(new SetQuota(organisation, Optional.of(new Quota(0, 0))));
        assertThat(warnings()).as("a quota of zero is deliberate").isEmpty();
    }

    private static Quota quota(boolean isDaily, long limit) {
        return isDaily ? new Quota(limit, PLENTY, Optional.of(PLENTY)) : new Quota(PLENTY, limit);
    }

    private void run(List<String> args) {
        StringWriter output = new StringWriter();
        int exit = new TallystickCli(
                        CallerFiles.in(directory),
                        Map.of(),
                        output,
                        output,
                        Optional.of(new RunningNode(ledger, settings)))
                .execute(args.toArray(String[]::new));
        assertThat(Exit.values()[exit]).as("%s", output).isEqualTo(Exit.OK);
    }
}
