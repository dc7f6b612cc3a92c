package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.LedgerTemplate.Member;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.node.internal.tenant.InitialRolesService;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;

/** Adds a ledger that is new to this host. Writing the tenant record is the commit point. */
record TenantAdmission(NodeSettings host, Tenants tenants, SharedResources resources) {
    /** Writes additional files to a tenant's staging directory. */
    interface Contents {
        void writeTo(Path draft) throws IOException;
    }

    Hash createFromTemplate(
            String name, LedgerTemplate template, Collection<String> initialMembers, Map<String, String> settings) {
        Genesis genesis = template.genesis(name, initialMembers);
        List<Member> chosen = template.chosen(initialMembers);
        List<AccessContract.Grant> grants = template.grants(initialMembers);
        Member own = findOwnMember(chosen);
        try (NodeSettings tenant = tenants.settingsOf(name).with(settings)) {
            requireOwnGovernor(own, tenant);
            requireCurrentKey(own, tenant);
        }
        requireOwnAccounts(own, genesis);
        List<String> peers = chosen.stream()
                .filter(initialMember -> !initialMember.equals(own))
                .flatMap(initialMember -> initialMember.peers().stream())
                .toList();
        Map<String, String> values = new HashMap<>(settings);
        values.putIfAbsent(Setting.PEERS.key(), String.join(",", peers));
        return add(name, genesis, values, draft -> {
            if (!grants.isEmpty()) {
                InitialRolesService.savePending(
                        draft, chosen.get(0).governor().account(), SystemRuntime.CLOCK.instant(), grants);
            }
        });
    }

    private Member findOwnMember(List<Member> initialMembers) {
        return initialMembers.stream()
                .filter(initialMember -> initialMember.validator().equals(host.validator(initialMember.name())))
                .findFirst()
                .orElseThrow(() -> new LedgerException("none of the initial members "
                        + initialMembers.stream().map(Member::name).toList()
                        + " has this host's keys in the template; name your own organisation too, and check its card"));
    }

    /** Checks this organisation's governor keys. Otherwise a template's author could take over its vote or its recovery key. */
    private void requireOwnGovernor(Member own, NodeSettings tenant) {
        Path card = host.file(MemberCard.FILE);
        try {
            Governor listed = own.governor();
            boolean hasOtherAccount = tenant.governor()
                    .filter(account -> !account.equals(listed.account()))
                    .isPresent();
            boolean hasOtherKey = Files.exists(card)
                    && !MemberCard.read(card).governor().recoveryKey().equals(listed.recoveryKey());
            if (hasOtherAccount || hasOtherKey) {
                throw new LedgerException("the template gives " + own.name()
                        + " another account or recovery key than this host has; compare it with your card");
            }
        } catch (IOException e) {
            throw new LedgerException(card + " cannot be read: " + e, e);
        }
    }

    /** An account starts with the key that its id derives from. A key rotation on one ledger does not carry over to a new one. */
    private static void requireCurrentKey(Member own, NodeSettings tenant) {
        AccountId listed = own.governor().account();
        if (hasReplacedKeyOf(listed, tenant)) {
            throw new LedgerException("the template gives the vote of " + own.name()
                    + " to the key that this host has replaced; ask for one with the account that tallystick keys prints,"
                    + " and add --set account-id=");
        }
    }

    private static boolean hasReplacedKeyOf(AccountId account, NodeSettings settings) {
        return !settings.text(Setting.ACCOUNT_ID).isEmpty()
                && settings.read(Setting.ACCOUNT_ID, AccountId::fromHex).equals(account)
                && !AccountCodec.idOf(settings.account().publicKey()).equals(account);
    }

    /**
     * A genesis does not show whether the key was also rotated on that ledger. The operator confirms this by setting the
     * account id.
     */
    private void requireKeyRotationConfirmed(Genesis genesis, Map<String, String> settings) {
        for (Governor governor : genesis.governance().map(Governance::governors).orElse(List.of())) {
            String account = governor.account().toString();
            if (hasReplacedKeyOf(governor.account(), host) && !account.equals(settings.get(Setting.ACCOUNT_ID.key()))) {
                throw new LedgerException("the genesis gives the vote of " + governor.name()
                        + " to the key that this host has replaced; if that ledger is new, have it created with the"
                        + " account that tallystick keys prints; if you have changed the key on it too, add --set"
                        + " account-id="
                        + account);
            }
        }
    }

    private static void requireOwnAccounts(Member own, Genesis genesis) {
        Optional<AccountId> shared = new MemberCard(own.validator(), own.governor()).accountSharedBy(genesis);
        if (shared.isPresent()) {
            throw new LedgerException("the template has other keys or delegates for this host's account " + shared.get()
                    + "; ask for one that does not list it under accounts");
        }
    }

    Hash add(String name, Genesis genesis, Map<String, String> settings, Contents further) {
        Hash chain = GenesisCodec.chainId(genesis);
        Set<String> declaredLosses = check(name, settings);
        tenants.change(name, slot -> {
            TenantRecord wanted = new TenantRecord(
                    chain, name, Stage.HERE, 0, tenants.registry().self(), false);
            boolean isRepeated = tenants.registry()
                    .named(name)
                    .filter(known -> known.chain().equals(chain) && known.stage() == Stage.HERE)
                    .isPresent();
            if (!isRepeated) {
                requireKeyRotationConfirmed(genesis, settings);
                admit(wanted, genesis, settings, declaredLosses, further);
            }
            tenants.runAndRecordOutcome(slot, tenants::reconcile);
        });
        return chain;
    }

    /** Validates the settings and returns the declared losses. */
    Set<String> check(String name, Map<String, String> settings) {
        try (NodeSettings tenant = tenants.settingsOf(name).with(settings)) {
            resources.check(name, tenant);
            return tenant.declaredLosses();
        }
    }

    private void admit(
            TenantRecord wanted,
            Genesis genesis,
            Map<String, String> settings,
            Set<String> declaredLosses,
            Contents further)
            throws IOException {
        Optional<String> obstacle = tenants.registry().rejectionReason(wanted);
        if (obstacle.isPresent()) {
            throw new LedgerException(obstacle.get());
        } else if (tenants.registry().named(wanted.name()).isPresent()) {
            throw new LedgerException(wanted.name() + " is moving to another host");
        }
        long generation;
        try {
            boolean isAdopted = isAdopted(wanted, genesis);
            if (isAdopted) {
                tenants.files().discardStagingDirectory(wanted);
            } else {
                Path draft = tenants.files().newStagingDirectory(wanted);
                GenesisFile.save(draft.resolve(Setting.GENESIS.preset()), genesis);
                SettingsFile.write(draft, settings);
                further.writeTo(draft);
            }
            generation = tenants.registry().claim(wanted, declaredLosses);
            if (isAdopted) { // deferred, so that a rejection leaves the directory unchanged
                addMissing(wanted.name(), settings);
            }
        } catch (IOException | RuntimeException e) {
            tenants.files().discardStagingDirectory(wanted);
            throw e;
        }
        tenants.admit(wanted.in(Stage.HERE, generation, wanted.holder()));
    }

    private void addMissing(String name, Map<String, String> settings) throws IOException {
        Map<String, String> present = tenants.settingsOf(name).ownValues();
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(present);
        if (all.size() > present.size()) { // avoid a needless rewrite, which drops the file's comments
            SettingsFile.write(tenants.files().of(name), all);
        }
    }

    /** Whether the tenant directory already contains a stopped node of this ledger. */
    private boolean isAdopted(TenantRecord wanted, Genesis genesis) {
        Path directory = tenants.files().of(wanted.name());
        Path file = directory.resolve(Setting.GENESIS.preset());
        boolean isTaken = tenants.files().isTaken(wanted.name());
        if (isTaken && !(Files.exists(file) && GenesisFile.load(file).equals(genesis))) {
            throw new LedgerException(directory + " has files, but not this genesis; move it away");
        }
        return isTaken;
    }
}
