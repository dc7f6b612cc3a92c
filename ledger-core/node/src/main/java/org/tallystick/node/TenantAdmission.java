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
import java.util.function.Supplier;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.LedgerTemplate.Member;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.node.internal.SettingsFile;
import org.tallystick.node.internal.tenant.FirstRoles;
import org.tallystick.node.internal.tenant.PodSet;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;

/** Gives a host a ledger that none of its organisation's hosts has. The tenant exists from the moment its record is written. */
record TenantAdmission(
        NodeSettings host,
        Tenants tenants,
        TenantMoves moves,
        SharedResources resources,
        Supplier<Optional<PodSet>> pods) {
    /** Puts further files into the draft of a tenant. */
    interface Contents {
        void writeTo(Path draft) throws IOException;
    }

    Hash found(String name, LedgerTemplate template, Collection<String> founders, Map<String, String> settings) {
        Genesis genesis = template.genesis(name, founders);
        List<Member> chosen = template.chosen(founders);
        List<AccessContract.Grant> grants = template.grants(founders);
        Member own = ownAmong(chosen);
        try (NodeSettings tenant = tenants.settingsOf(name).with(settings)) {
            requireOwnGovernor(own, tenant);
            requirePresentKey(own, tenant);
        }
        requireOwnAccounts(own, genesis);
        List<String> peers = chosen.stream()
                .filter(founder -> !founder.equals(own))
                .flatMap(founder -> founder.peers().stream())
                .toList();
        Map<String, String> values = new HashMap<>(settings);
        values.putIfAbsent(Setting.PEERS.key(), String.join(",", peers));
        return add(name, genesis, values, draft -> {
            if (!grants.isEmpty()) {
                FirstRoles.note(draft, chosen.get(0).governor().account(), SystemRuntime.CLOCK.instant(), grants);
            }
        });
    }

    private Member ownAmong(List<Member> founders) {
        return founders.stream()
                .filter(founder -> founder.validator().equals(host.validator(founder.name())))
                .findFirst()
                .orElseThrow(() -> new LedgerException("none of the founders "
                        + founders.stream().map(Member::name).toList()
                        + " has this host's keys in the template; name your own organisation too, and check its card"));
    }

    /** The author of a template could otherwise keep this organisation's vote, or its part in a recovery, for itself. */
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

    /** An account begins with the key from which its id follows. A change of keys on one ledger does not count on a new one. */
    private static void requirePresentKey(Member own, NodeSettings tenant) {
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

    /** A genesis does not tell whether the key was changed on its ledger too. The operator says so by naming the account. */
    private void requireWordOnReplacedKey(Genesis genesis, Map<String, String> settings) {
        for (Governor governor : genesis.governance().map(Governance::governors).orElse(List.of())) {
            String account = governor.account().toString();
            if (hasReplacedKeyOf(governor.account(), host) && !account.equals(settings.get(Setting.ACCOUNT_ID.key()))) {
                throw new LedgerException("the genesis gives the vote of " + governor.name()
                        + " to the key that this host has replaced; if that ledger is new, have it founded with the account"
                        + " that tallystick keys prints; if you have changed the key on it too, add --set account-id="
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
                    chain, name, Stage.HERE, 0, tenants.register().self(), false);
            boolean isRepeated = tenants.register()
                    .named(name)
                    .filter(known -> known.chain().equals(chain) && known.stage() == Stage.HERE)
                    .isPresent();
            if (!isRepeated) {
                requireWordOnReplacedKey(genesis, settings);
                admit(wanted, genesis, settings, declaredLosses, further);
            }
            tenants.reporting(slot, tenants::settle);
        });
        return chain;
    }

    /** Throws for settings that are plainly wrong; returns the losses that they declare. */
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
        Optional<String> obstacle = tenants.register().obstacleTo(wanted);
        if (obstacle.isPresent()) {
            throw new LedgerException(obstacle.get());
        } else if (tenants.register().named(wanted.name()).isPresent()) {
            throw new LedgerException(wanted.name() + " is moving to another host");
        }
        long generation;
        try {
            boolean isAdopted = isAdopted(wanted, genesis);
            if (isAdopted) {
                tenants.files().discardDraft(wanted);
            } else {
                Path draft = tenants.files().newDraft(wanted);
                GenesisFile.save(draft.resolve(Setting.GENESIS.preset()), genesis);
                SettingsFile.write(draft, settings);
                further.writeTo(draft);
            }
            generation = moves.claim(wanted, declaredLosses, pods.get());
            if (isAdopted) { // only now, so that a refusal leaves the directory as it was
                addMissing(wanted.name(), settings);
            }
        } catch (IOException | RuntimeException e) {
            tenants.files().discardDraft(wanted);
            throw e;
        }
        tenants.admit(wanted.in(Stage.HERE, generation, wanted.holder()));
    }

    private void addMissing(String name, Map<String, String> settings) throws IOException {
        Map<String, String> present = tenants.settingsOf(name).ownValues();
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(present);
        if (all.size() > present.size()) { // else the file keeps its comments
            SettingsFile.write(tenants.files().of(name), all);
        }
    }

    /** Whether the operator has put the directory of a stopped node of this ledger in the tenant's place. */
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
