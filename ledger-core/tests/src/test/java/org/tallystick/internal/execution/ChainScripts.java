package org.tallystick.internal.execution;

import static org.tallystick.internal.execution.ChainRecorder.SUCCEEDED;
import static org.tallystick.internal.execution.ChainRecorder.account;
import static org.tallystick.internal.execution.ChainRecorder.key;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.ProbeContract.Burn;
import org.tallystick.internal.execution.ProbeContract.Fail;
import org.tallystick.internal.execution.ProbeContract.Mode;
import org.tallystick.internal.execution.ProbeContract.Put;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;

/** The scripts of the recorded chains without fees. Expected results are regular expressions over the transcript. */
final class ChainScripts {
    static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    /** The validators are the organisations, in this order. */
    static final List<String> ORGANISATIONS = List.of("assen", "breda", "delft", "emmen");

    /** The number of the first validator's voting key; the others follow. */
    static final int VOTING_KEY = 1_000;

    /** The number of the first validator's node key; the others follow. */
    static final int NODE_KEY = 2_000;

    static final int GOVERNOR = 1;
    static final int OFFICER = 10;
    static final int CLERK = 11;
    static final int SECOND_CLERK = 12;
    static final int LAWYER = 13;
    static final int BREDA_CLERK = 20;
    static final int OUTSIDER = 99;
    private static final long MAX_UNITS = 4_000_000;

    private final ChainRecorder chain;

    private ChainScripts(Genesis.Builder genesis) {
        chain = new ChainRecorder(genesis.build());
    }

    static Validator validator(int index, String name) {
        return new Validator(
                name,
                key(VOTING_KEY + index).publicKey(),
                new NodeId(key(NODE_KEY + index).publicKey()));
    }

    static Genesis.Builder genesis(String name) {
        Genesis.Builder genesis = Genesis.builder(name, "sequencer", START)
                .parameters(Parameters.DEFAULT.toBuilder()
                        .maxResourceLimit(MAX_UNITS)
                        .build())
                .contract(ProbeContract.ID, 1);
        for (int i = 0; i < ORGANISATIONS.size(); i++) {
            genesis.validator(validator(i, ORGANISATIONS.get(i)));
        }
        return genesis;
    }

    static Governance oneGovernor(Duration delay) {
        return new Governance(
                List.of(new Governor("assen", account(GOVERNOR), key(-1).publicKey())), 1, 1, delay.toMillis());
    }

    static AccessContract.Grant grant(String role, AccountId account, String scope) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, account, scope), AccessContract.Terms.UNLIMITED);
    }

    static AccessContract.Stop pause(String organisation, Instant now) {
        return new AccessContract.Stop(
                new AccessContract.Veto("probe", organisation),
                new AccessContract.Halt("", "a leak", now.plusSeconds(3_600)));
    }

    /** A ledger without members, fees or governors: validity rules, outcomes, privileges and the block limit. */
    static ChainRecorder plain() {
        ChainScripts script = new ChainScripts(genesis("plain").timeZone(ZoneId.of("Etc/GMT-1")));
        script.invalidTransactions();
        script.outcomes();
        script.privileges();
        script.fullBlock();
        script.idempotencyKeys();
        return script.chain;
    }

    /** Members, quotas, reserved capacity, a pause and a new epoch. */
    static ChainRecorder closed() {
        ChainScripts script =
                new ChainScripts(genesis("closed").closedNetwork().governance(oneGovernor(Duration.ZERO)));
        script.admitAccounts();
        script.invalidTransactions();
        script.outcomes();
        script.organisationQuotas();
        script.accountQuotas();
        script.pauseAndResume();
        script.exhaustedReserve();
        script.governanceChanges();
        return script.chain;
    }

    /** Batches, approvals, attachments, account recovery and releases. */
    static ChainRecorder hybrid() {
        ChainScripts script = new ChainScripts(genesis("hybrid")
                .hybridNetwork()
                .governance(oneGovernor(Duration.ZERO))
                .contract(AccountsContract.ID, 1)
                .contract(ApprovalsContract.ID, 1)
                .contract(AttachmentsContract.ID, 1));
        script.admitAccounts();
        script.batches();
        script.approvals();
        script.attachments();
        script.recovery();
        script.uploads();
        script.releases();
        return script.chain;
    }

    private void decide(Call<?>... calls) {
        chain.call(GOVERNOR, chain.proposal(calls), "payer GOVERNANCE.*" + SUCCEEDED);
    }

    private void admitAccounts() {
        decide(
                new MembersContract.AdmitAccount("assen", account(OFFICER)),
                new MembersContract.AdmitAccount("assen", account(CLERK)),
                new MembersContract.AdmitAccount("assen", account(SECOND_CLERK)),
                new MembersContract.AdmitAccount("assen", account(LAWYER)),
                new MembersContract.AdmitAccount("breda", account(BREDA_CLERK)),
                grant(MembersContract.GATEKEEPER, account(OFFICER), "assen"),
                grant(AccessContract.STOPPER, account(OFFICER), "assen"));
        chain.block(() -> {
            chain.call(OUTSIDER, new Put(1, 1), "payer OUTSIDERS.*invalid NotAdmitted");
            chain.call(OUTSIDER, chain.proposal(new Put(1, 1)), "invalid NotAdmitted");
            chain.send(chain.body(OUTSIDER, new Put(1, 1)).laneAndSequence(0, 5), "invalid NotAdmitted", OUTSIDER);
        });
    }

    private void invalidTransactions() {
        Put put = new Put(1, 10);
        chain.block(() -> {
            chain.call(CLERK, put);
            chain.send(chain.body(CLERK, new Put(2, 10)).laneAndSequence(0, 0), "invalid SequenceUsed", CLERK);
            chain.send(chain.body(CLERK, put).laneAndSequence(0, 7), "invalid SequenceGap", CLERK);
            chain.send(chain.body(CLERK, put).laneAndSequence(60_000, 0), "invalid LaneTooHigh", CLERK);
            chain.send(chain.body(CLERK, put).validUntil(START), "invalid Expired", CLERK);
            chain.send(
                    chain.body(CLERK, put).validUntil(START.plus(Duration.ofDays(400))), "invalid ValidTooLong", CLERK);
            chain.send(chain.body(CLERK, put).resourceLimit(MAX_UNITS + 1), "invalid ResourceLimit", CLERK);
            chain.send(chain.body(CLERK, put), "invalid WrongSigners", OUTSIDER);
            chain.send(chain.body(CLERK, put).fee(Fee.upTo(Amount.of(1))), "invalid NeedlessFee", CLERK);
        });
    }

    private void idempotencyKeys() {
        chain.block(() -> {
            sendWithKey("a", new Fail(Mode.REVERT), "reverted");
            sendWithKey("a", new Put(88, 1), SUCCEEDED);
            sendWithKey("a", new Put(88, 1), "repeated");
            sendWithKey("a", new Put(88, 2), "reverted idempotency-key-reused");
            sendWithKey("b", new Put(88, 2), SUCCEEDED);
        });
        chain.advance(Duration.ofDays(7));
        sendWithKey("a", new Put(88, 2), SUCCEEDED); // its block removes the record of b
    }

    private void sendWithKey(String key, Call<?> call, String expected) {
        chain.send(chain.body(CLERK, call).idempotencyKey(key), expected, CLERK);
    }

    private void outcomes() {
        chain.block(() -> {
            chain.call(CLERK, new Fail(Mode.ERROR), "invalid ContractError");
            chain.call(CLERK, new Fail(Mode.REVERT), "reverted Requested");
            chain.call(BREDA_CLERK, new Fail(Mode.EXCEPTION), "failed EXCEPTION");
            chain.send(chain.body(CLERK, new Burn(2_000)).resourceLimit(1_000), "failed OUT_OF_RESOURCES", CLERK);
            chain.send(
                    chain.body(CLERK, new Burn(1)).call(new ContractId("absent"), Bytes.EMPTY),
                    "failed UNKNOWN_CONTRACT",
                    CLERK);
            chain.send(chain.body(CLERK, new Burn(1)).call(ProbeContract.ID, Bytes.EMPTY), "receipt reverted", CLERK);
            chain.send(chain.body(CLERK, new Put(3, 500)).laneAndSequence(1, 0), SUCCEEDED, CLERK);
            chain.call(CLERK, new Put(1, 0));
        });
        chain.block(() -> {});
    }

    private void privileges() {
        chain.block(() -> {
            for (ProbeContract.Operation operation : ProbeContract.Operation.values()) {
                chain.call(CLERK, new ProbeContract.Escalate(operation), "failed EXCEPTION");
            }
            chain.call(
                    CLERK,
                    chain.batch(new ProbeContract.Escalate(ProbeContract.Operation.CALL_AS)),
                    "failed EXCEPTION");
        });
    }

    private void fullBlock() {
        chain.block(() -> {
            for (int i = 0; i < BlockUsage.BLOCK_LIMIT_FACTOR; i++) {
                chain.call(CLERK, new Burn(MAX_UNITS), "failed OUT_OF_RESOURCES");
            }
            chain.call(CLERK, new Burn(1), "invalid BlockFull");
        });
    }

    private void limitBreda(Quota quota) {
        decide(new QuotaRecords.SetQuota("breda", Optional.of(quota)));
    }

    private void organisationQuotas() {
        limitBreda(new Quota(50_000, Quota.MAX));
        chain.block(() -> {
            chain.call(BREDA_CLERK, new Burn(60_000));
            chain.call(BREDA_CLERK, new Burn(1), "invalid OverQuota.*bytes per day");
        });
        chain.block(() -> {
            chain.call(BREDA_CLERK, new Burn(1), "mempool QUOTA_EXCEEDED.*invalid OverQuota");
            chain.send(
                    chain.body(BREDA_CLERK, new Burn(1)).fee(Fee.upTo(Amount.of(1))),
                    "invalid NeedlessFee",
                    BREDA_CLERK);
        });
        chain.advance(Duration.ofDays(1));
        chain.call(BREDA_CLERK, new Burn(1));

        limitBreda(new Quota(Quota.MAX, Quota.MAX, Optional.of(10_000L)));
        chain.call(BREDA_CLERK, new Burn(20_000));
        chain.call(BREDA_CLERK, new Burn(1), "mempool BUSY.*invalid OverQuota.*bytes per minute");

        limitBreda(new Quota(Quota.MAX, 1_000));
        chain.block(() -> {
            chain.call(BREDA_CLERK, new Put(20, 2_000), "reverted StateQuotaExceeded");
            chain.call(BREDA_CLERK, new Put(20, 650));
            chain.send(
                    chain.body(BREDA_CLERK, new Burn(1)).laneAndSequence(1, 0),
                    "invalid OverQuota.*new lane",
                    BREDA_CLERK);
            chain.call(BREDA_CLERK, new Put(20, 0));
            chain.send(chain.body(BREDA_CLERK, new Fail(Mode.REVERT)).laneAndSequence(1, 0), "reverted", BREDA_CLERK);
        });
    }

    private void accountQuotas() {
        Optional<Quota> small = Optional.of(new Quota(3_000, Quota.MAX));
        Call<?> limit = new QuotaRecords.SetAccountQuota("assen", Optional.of(account(SECOND_CLERK)), small);
        chain.call(CLERK, limit, "payer CALLS.*reverted");
        chain.call(OFFICER, limit, "payer GATEKEEPING.*" + SUCCEEDED);
        chain.call(SECOND_CLERK, new Burn(5_000));
        chain.call(SECOND_CLERK, new Burn(1), "invalid OverQuota.*ask a gatekeeper");
        chain.call(OFFICER, new MembersContract.AdmitAccount("assen", account(14)), "payer CALLS.*" + SUCCEEDED);
        chain.call(
                OFFICER,
                new MembersContract.RemoveAccount("assen", account(SECOND_CLERK)),
                "payer GATEKEEPING.*" + SUCCEEDED);
        chain.call(SECOND_CLERK, new Burn(1), "invalid NotAdmitted");
    }

    /** A pause needs the requests of two organisations. */
    private void pauseAndResume() {
        decide(grant(AccessContract.STOPPER, account(BREDA_CLERK), "breda"));
        chain.call(BREDA_CLERK, pause("breda", chain.now()), "payer STOP 'breda'.*" + SUCCEEDED);
        AccessContract.Stop pause = pause("assen", chain.now());
        chain.call(CLERK, pause, "payer CALLS.*reverted");
        chain.block(() -> {
            chain.call(OFFICER, pause, "payer STOP.*" + SUCCEEDED);
            chain.call(CLERK, new Burn(1), "reverted");
        });
        chain.call(OFFICER, new AccessContract.Resume(pause.veto()), "payer STOP.*" + SUCCEEDED);
        chain.call(CLERK, new Burn(1));
    }

    /** The governor's organisation pays once the reserve is used up. */
    private void exhaustedReserve() {
        Burn expensive = new Burn(MAX_UNITS - 100_000);
        for (int i = 0; i < 4; i++) {
            decide(expensive);
        }
        decide(new QuotaRecords.SetQuota("assen", Optional.of(new Quota(1_000_000, Quota.MAX))));
        chain.call(GOVERNOR, chain.proposal(new Burn(1)), "invalid OverQuota: organisation");
        chain.advance(Duration.ofDays(1));
        decide(new QuotaRecords.SetQuota("assen", Optional.empty()));
    }

    /** A proposal whose calls revert stays open. */
    private void decideInVain(String reason, Call<?>... calls) {
        Hash proposal = chain.send(chain.body(GOVERNOR, chain.proposal(calls)), SUCCEEDED, GOVERNOR);
        chain.call(GOVERNOR, new GovernanceContract.Execute(account(GOVERNOR), proposal), "reverted " + reason);
        chain.call(GOVERNOR, new GovernanceContract.Withdraw());
    }

    private void governanceChanges() {
        decideInVain("Requested", new Put(5, 5), new Fail(Mode.REVERT));
        decideInVain(
                "QuorumLost",
                new MembersContract.RemoveNode("delft", validator(2, "delft").node()),
                new MembersContract.RemoveNode("emmen", validator(3, "emmen").node()));
        decideInVain("ConfusableName", new Change.AddGovernor(new Governor("Breda", account(2), key(-2).publicKey())));
        decide(new Change.SetParameters(
                chain.config().parameters().toBuilder().maxLanes(2).build()));
        chain.call(CLERK, new Burn(1), "invalid BlockFull.*the epoch ends");
        chain.finishEpoch();
        chain.send(chain.body(CLERK, new Burn(1)).laneAndSequence(2, 0), "invalid LaneTooHigh", CLERK);
        chain.call(CLERK, new Burn(1));
    }

    private void batches() {
        chain.block(() -> {
            chain.call(CLERK, chain.batch(new Put(1, 10), new Put(2, 20)));
            chain.call(CLERK, chain.batch(new Put(3, 10), new Fail(Mode.REVERT)), "reverted Requested");
            chain.call(CLERK, chain.batch(new Put(3, 10), new Fail(Mode.EXCEPTION)), "failed EXCEPTION");
        });
    }

    private void approvals() {
        Office office = new Office("officer", "assen");
        decide(
                grant(ApprovalsContract.REGISTRAR, account(OFFICER), "assen"),
                new MembersContract.AdmitAccount("assen", office.account()),
                grant(office.role(), account(CLERK), "assen"),
                grant(office.role(), account(SECOND_CLERK), "assen"),
                new ProbeContract.Approved());
        for (int device : List.of(CLERK, SECOND_CLERK)) {
            decide(new DeviceRecords.AppointDevice("assen", account(device)));
            chain.call(
                    OFFICER,
                    new ApprovalsContract.Enrol(
                            "assen", account(device), account(device).hash()));
        }
        chain.call(CLERK, new ProbeContract.Approved(), "reverted NeedsApproval");

        List<Step> steps = List.of(
                Step.of(List.of(new ProbeContract.Approved(), new Put(7, 7)), chain::codec),
                Step.of(List.of(new Put(8, 8), new Fail(Mode.REVERT)), chain::codec));
        Instant until = chain.now().plusSeconds(3_600);
        Hash hash = ApprovalsContract.hashOf(steps);
        var prepare = new ApprovalsContract.Prepare(chain.sign(
                CLERK,
                new ApprovalsContract.PrepareOrder(
                        office, "pay", hash, steps.size(), until, 0, until, Optional.empty())));
        chain.call(OFFICER, prepare);
        Hash id = chain.lastResult(prepare);
        Hash orderHash =
                chain.query(new ApprovalsContract.OrderOf(id)).orElseThrow().hash();
        chain.call(
                OFFICER,
                new ApprovalsContract.Approve(chain.sign(
                        SECOND_CLERK,
                        new ApprovalsContract.ApproveOrder(office, id, orderHash, 1, until, Optional.empty()))));
        ApprovalsContract.runsOf(id, steps).forEach(run -> chain.call(OFFICER, run));
    }

    private void attachments() {
        DataClass notes = new DataClass("assen", "notes");
        decide(
                new AttachmentRecords.SetClass(
                        notes,
                        30,
                        0,
                        List.of(key(NODE_KEY).publicKey(), key(NODE_KEY + 1).publicKey())),
                grant(AttachmentsContract.CONTROLLER, account(OFFICER), "assen"),
                grant(AttachmentsContract.LEGAL_HOLD, account(LAWYER), "assen"));
        chain.block(() -> {
            chain.call(NODE_KEY, checkIn(NODE_KEY), "payer NODES 'assen'.*" + SUCCEEDED);
            chain.call(NODE_KEY + 1, checkIn(NODE_KEY + 1), "payer NODES 'breda'.*" + SUCCEEDED);
            chain.call(NODE_KEY, new Put(1, 1), "invalid NotAdmitted");
            chain.send(
                    chain.body(NODE_KEY, checkIn(NODE_KEY)).attachments(List.of(Hash.ZERO)),
                    "invalid NotAdmitted",
                    NODE_KEY);
            chain.call(OUTSIDER, checkIn(OUTSIDER), "invalid NotAdmitted");
        });

        Attachment<ProbeContract.Note> note = deposit(notes);
        List<Hash> commitments = List.of(note.commitment());
        chain.send(chain.body(CLERK, new ProbeContract.Attach(note)).attachments(commitments), SUCCEEDED, CLERK);
        chain.call(
                LAWYER,
                new AttachmentRecords.SetHold(note.commitment(), "case 1", true),
                "payer ERASURE 'assen' .*" + SUCCEEDED);
        chain.call(LAWYER, new AttachmentRecords.SetHold(note.commitment(), "case 1", false));
        chain.call(CLERK, new AttachmentRecords.Erase(commitments), "payer CALLS.*reverted");
        chain.call(OFFICER, new AttachmentRecords.Erase(commitments), "payer ERASURE.*" + SUCCEEDED);

        chain.call(NODE_KEY + 1, new AttachmentRecords.Erase(commitments), "payer NODES 'breda'");
        chain.call(OFFICER, new MembersContract.AdmitAccount("assen", account(NODE_KEY + 1)));
        chain.call(NODE_KEY + 1, new AttachmentRecords.Erase(commitments), "payer CALLS 'assen'");
        chain.call(NODE_KEY + 1, new AttachmentRecords.Expire("assen"), "payer NODES 'breda'");
    }

    private static Call<?> checkIn(int node) {
        return new AttachmentRecords.CheckIn(
                new AttachmentRecords.StoreMark(account(node).hash(), 1),
                false,
                List.of(AttachmentRecords.EVERY_ORGANISATION));
    }

    private Attachment<ProbeContract.Note> deposit(DataClass dataClass) {
        DepositTerms terms = new DepositTerms(
                "Note",
                dataClass,
                account(CLERK),
                account(CLERK),
                Optional.empty(),
                chain.now().plusSeconds(600));
        Hash root = Sha256.hash(Bytes.utf8("content"));
        byte[] message =
                new Deposit(terms, root, List.of()).message(chain.chainId()).toArray();
        List<TransactionSignature> custody = Stream.of(key(NODE_KEY), key(NODE_KEY + 1))
                .map(node -> new TransactionSignature(node.publicKey(), node.sign(message)))
                .toList();
        Attachment<ProbeContract.Note> note = Attachment.of(new ProbeContract.Note("a note"));
        note.deposited(new Deposit(terms, root, custody));
        return note;
    }

    /** An owner can object to a recovery free of charge, even after it has been removed. */
    private void recovery() {
        AccountsContract.Keys own =
                new AccountsContract.Keys(List.of(key(LAWYER).publicKey()), 1, List.of(account(CLERK)));
        Call<?> request = new AccountsContract.Recover(
                account(LAWYER), new AccountsContract.Keys(List.of(key(CLERK).publicKey()), 1, List.of()));
        Call<?> objection = new AccountsContract.StopRecovery();
        chain.call(LAWYER, new AccountsContract.ChangeKeys(own));
        chain.call(SECOND_CLERK, request, "reverted NotADelegate");
        chain.call(CLERK, request);
        chain.call(LAWYER, objection, "payer OBJECTION 'assen'.*" + SUCCEEDED);
        chain.call(CLERK, request);
        chain.send(chain.body(LAWYER, objection).resourceLimit(10_000), "payer CALLS.*" + SUCCEEDED, LAWYER);

        chain.call(CLERK, request);
        chain.call(OFFICER, new MembersContract.RemoveAccount("assen", account(LAWYER)));
        chain.block(() -> {
            chain.send(
                    chain.body(LAWYER, objection).resourceLimit(10_000), "invalid NotAdmitted.*resource limit", LAWYER);
            chain.send(chain.body(LAWYER, objection).laneAndSequence(1, 1), "invalid SequenceGap", LAWYER);
            chain.send(
                    chain.body(LAWYER, objection).laneAndSequence(1, 2), "invalid NotAdmitted.*cannot queue", LAWYER);
            chain.call(LAWYER, objection, "payer OBJECTION ''.*" + SUCCEEDED);
            chain.call(LAWYER, objection, "invalid NotAdmitted");
        });
    }

    private void uploads() {
        Bytes part = Bytes.wrap(new byte[RegistryContract.UploadPart.MIN_BYTES]);
        Call<?> upload = new RegistryContract.UploadPart(Hash.ZERO, 2 * part.size(), 0, part);
        Call<?> removal = new RegistryContract.RemoveUpload(account(GOVERNOR), Hash.ZERO);
        chain.block(() -> {
            chain.call(CLERK, removal, "invalid NotAdmitted.*only governors");
            chain.send(chain.body(GOVERNOR, removal).attachments(List.of(Hash.ZERO)), "invalid NotAdmitted", GOVERNOR);
            chain.call(GOVERNOR, upload, "payer CODE.*" + SUCCEEDED);
            chain.call(GOVERNOR, removal, "payer CODE.*" + SUCCEEDED);
            chain.call(GOVERNOR, removal, "payer CODE.*receipt");
        });
    }

    private void allowances() {
        Hash asset = TokenContract.assetId(account(CLERK), "CHF");
        Call<?> collect = new ProbeContract.Collect(asset, Amount.of(30));
        Instant expiry = Instant.ofEpochMilli(chain.head().header().timestamp()).plusSeconds(60);
        Call<?> approve = new TokenContract.Approve(asset, ProbeContract.ID.account(), Amount.of(50), expiry);
        chain.call(CLERK, new TokenContract.CreateAsset("CHF", 2, Optional.of(Amount.of(100))));
        chain.call(CLERK, new TokenContract.Issue("CHF", account(CLERK), Amount.of(100)));
        chain.call(CLERK, chain.batch(approve, collect));
        chain.call(CLERK, collect, "reverted InsufficientAllowance");
        chain.call(CLERK, new TokenContract.RevokeAllowances());
        chain.call(CLERK, new TokenContract.Burn(asset, Amount.of(5)));
        chain.call(CLERK, new TokenContract.Issue("CHF", account(CLERK), Amount.of(1)), "reverted CapExceeded");
    }

    private void releases() {
        Release token = Release.builtIn(TokenContract.ID).withGracePeriod(Duration.ofMinutes(1));
        Hash proposal = chain.send(chain.body(GOVERNOR, chain.proposal(token)), SUCCEEDED, GOVERNOR);
        chain.call(GOVERNOR, new GovernanceContract.Approve(account(GOVERNOR), proposal), "receipt");
        Call<?> announcement = new RegistryContract.Announce(token, true);
        chain.block(() -> {
            chain.call(CLERK, announcement, "invalid NotAdmitted");
            chain.send(chain.body(VOTING_KEY, announcement).resourceLimit(10_000), "invalid NotAdmitted", VOTING_KEY);
            for (int i = 0; i < 3; i++) {
                chain.call(VOTING_KEY + i, announcement, "payer NODES.*" + SUCCEEDED);
            }
            chain.call(VOTING_KEY, announcement, "invalid NotAdmitted");
            chain.call(VOTING_KEY, new RegistryContract.EndGracePeriod(token), "invalid NotAdmitted.*grace period");
        });
        chain.advance(Duration.ofMinutes(1));
        chain.call(VOTING_KEY, new RegistryContract.EndGracePeriod(token));
        chain.call(CLERK, new TokenContract.Issue("EUR", account(CLERK), Amount.of(100)));
        allowances();

        Release protocol = Release.protocol(2, 0);
        decide(protocol);
        chain.block(() -> {
            for (int i = 0; i < ORGANISATIONS.size(); i++) {
                chain.call(VOTING_KEY + i, new RegistryContract.Announce(protocol, true));
            }
        });
        chain.finishEpoch();
        List<PublicKey> both = Stream.of(key(CLERK).publicKey(), key(OUTSIDER).publicKey())
                .sorted()
                .toList();
        chain.call(CLERK, new AccountsContract.ChangeKeys(new AccountsContract.Keys(both, 2, List.of())));
        chain.call(CLERK, new Burn(1), "invalid WrongSigners");
        chain.send(chain.body(CLERK, new Burn(1)), SUCCEEDED, CLERK, OUTSIDER);
    }
}
