package org.tallystick.internal.execution;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.api.Health.MissingVersion;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.contract.registry.Versions.InForce;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.schema.SchemaEvolution;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.schema.ContractSchema;

/** All versions of contracts that a node has, and which of them execute after a block. Safe for use by several threads. */
public final class CarriedContracts {
    private final List<Contract<?>> all; // by ascending version
    private final IdentityHashMap<Contract<?>, Hash> fingerprints = new IdentityHashMap<>();
    private final Map<ContractId, RecordContract> newest = new HashMap<>();
    private final Map<Class<?>, RecordContract> byRecord;
    private final Versions first;
    private final SignatureVerifier verifier;
    private volatile Selection last;

    private record Selection(Versions of, ContractSet contracts, List<InForce> missing) {}

    /**
     * Reads the classes of those that can be released: now, since their files may be replaced while the node runs.
     *
     * @throws IllegalArgumentException when they do not fit the genesis or one another, with what to do
     */
    public CarriedContracts(Genesis genesis, List<Contract<?>> contracts, SignatureVerifier verifier) {
        boolean releases = genesis.lists(RegistryContract.ID);
        this.all =
                ContractSet.withBatch(contracts.stream()
                                .filter(contract -> releases || genesis.lists(contract.id()))
                                .toList())
                        .stream()
                        .sorted(Comparator.comparingInt(Contract::version))
                        .toList();
        this.first = Versions.of(genesis);
        this.verifier = verifier;
        Set<String> names = new HashSet<>();
        for (Contract<?> contract : all) {
            String name = contract.id() + " version " + contract.version();
            if (!names.add(name)) {
                throw new IllegalArgumentException("contract " + name + " was given twice");
            }
            if (releases && contract.version() > first.versionOf(contract.id().name())) {
                fingerprints.put(contract, ContractFingerprint.of(contract));
            }
            requireReadable(contract);
            contract.asRecords().ifPresent(records -> newest.put(contract.id(), records));
        }
        this.byRecord = ContractSet.byRecord(all);
        this.last = select(first);
        List<String> missing = last.missing().stream()
                .filter(inForce ->
                        !releases || versions(inForce.name()).noneMatch(later -> later.version() > inForce.version()))
                .map(inForce -> inForce.name() + " version " + inForce.version())
                .toList();
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException("this ledger runs contracts that this application does not have: "
                    + String.join(", ", missing) + "; add them with LedgerBuilder.contract");
        }
        genesis.contracts()
                .forEach(listed -> find(listed.id().name(), listed.version())
                        .ifPresent(contract -> requireSameRecords(listed, contract)));
    }

    /** Labels may differ: they are not executed. */
    private static void requireSameRecords(ContractRef listed, Contract<?> contract) {
        String name = "contract " + listed.id() + " version " + listed.version();
        try {
            if (listed.schema().size() > 0
                    && !ContractSchema.parse(listed.schema().toUtf8())
                            .withoutLabels()
                            .equals(ContractSchema.parse(contract.ref().schema().toUtf8())
                                    .withoutLabels())) {
                throw new IllegalArgumentException(
                        name + " has other records here than on the ledger; a change needs a new version");
            }
        } catch (MalformedException e) {
            throw new IllegalArgumentException("the schema of " + name + ": " + e.getMessage(), e);
        }
    }

    /** Throws {@link IllegalArgumentException} unless a version reads what the earlier ones of this node wrote. */
    public void requireReadable(Contract<?> next) {
        next.asRecords()
                .ifPresent(now -> versions(next.id().name())
                        .filter(old -> old.version() < next.version())
                        .flatMap(old -> old.asRecords().stream())
                        .forEach(old -> SchemaEvolution.requireReadable(
                                List.of(old.codec().schema()), now.codec().schema())));
    }

    private Stream<Contract<?>> versions(String name) {
        return all.stream().filter(contract -> contract.id().name().equals(name));
    }

    /** A version by its number, whatever its fingerprint. */
    public Optional<Contract<?>> find(String name, int version) {
        return versions(name).filter(contract -> contract.version() == version).findFirst();
    }

    private Optional<Contract<?>> find(String name, int version, Optional<Hash> fingerprint) {
        return find(name, version)
                .filter(contract -> fingerprint.isEmpty() || fingerprint.get().equals(fingerprints.get(contract)));
    }

    /** Whether this node has a coming version, with the very schema that clients will be shown. */
    public boolean carries(Release release) {
        return release.isProtocol()
                ? release.version() <= Parameters.MAX_PROTOCOL
                : find(release.name(), release.version(), Optional.of(release.fingerprint()))
                        .filter(contract -> Sha256.hash(contract.ref().schema()).equals(release.schema()))
                        .isPresent();
    }

    private Selection select(Versions versions) {
        List<Contract<?>> found = new ArrayList<>();
        List<InForce> missing = new ArrayList<>();
        for (InForce inForce : versions.inForce()) {
            find(inForce.name(), inForce.version(), inForce.code())
                    .ifPresentOrElse(found::add, () -> missing.add(inForce));
        }
        return new Selection(versions, ContractSet.of(found, verifier), missing);
    }

    @SuppressWarnings("ReferenceEquality") // asked for each transaction, and blocks hand the object on
    private Selection after(BlockState block) {
        Versions versions = block.versions().inForce().isEmpty() ? first : block.versions();
        Selection known = last;
        if (known.of() != versions) {
            known = select(versions);
            last = known;
        }
        return known;
    }

    /** What this node lacks to execute the block after one. */
    public Optional<MissingVersion> missingAfter(BlockState block) {
        int protocol = block.epochInfo().config().parameters().protocol();
        Optional<Duration> now = Optional.of(Duration.ZERO);
        if (protocol > Parameters.MAX_PROTOCOL) {
            return Optional.of(missing(Release.PROTOCOL, protocol, block.height() + 1, now));
        }
        return after(block).missing().stream()
                .findFirst()
                .map(inForce -> missing(inForce.name(), inForce.version(), inForce.since(), now));
    }

    /** Describes a version that this node lacks. */
    public MissingVersion missing(String name, int version, long height, Optional<Duration> timeLeft) {
        return new MissingVersion(
                name, version, height, timeLeft, find(name, version).isPresent());
    }

    /** The contracts that execute the block after one; only if none is {@link #missingAfter missing}. */
    public ContractSet executing(BlockState parent) {
        missingAfter(parent).ifPresent(missing -> {
            throw new IllegalStateException(missing.suggestion());
        });
        return after(parent).contracts();
    }

    /** The contracts that read the state after a block. The version before stands in for one that has not written yet. */
    public ContractSet reading(BlockState block) {
        Selection selection = after(block);
        if (selection.missing().isEmpty()) {
            return selection.contracts();
        }
        List<Contract<?>> readers = new ArrayList<>(selection.contracts().byId().values());
        for (InForce inForce : selection.missing()) {
            versions(inForce.name())
                    .filter(old -> old.version() < inForce.version() && inForce.since() > block.height())
                    .reduce((older, newer) -> newer)
                    .ifPresent(readers::add);
        }
        return ContractSet.of(readers, verifier);
    }

    /** For clients: the records of the newest version that has a class. */
    public ContractCodec codec(Class<?> type) {
        RecordContract contract = byRecord.get(type);
        if (contract == null) {
            throw new IllegalArgumentException("the ledger lists no contract with " + type.getName()
                    + ", or this node lacks it; see LedgerBuilder.contract");
        }
        return contract.codec();
    }

    /** For clients: the records of the newest version of a contract. */
    public Optional<ContractCodec> codec(ContractId contract) {
        return Optional.ofNullable(newest.get(contract)).map(RecordContract::codec);
    }
}
