package org.tallystick.examples.municipality.notary;

import static org.tallystick.application.Operation.require;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.anchor.WitnessTrust;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.application.Access;
import org.tallystick.application.Application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.notary.Notary;
import org.tallystick.contracts.notary.Notary.Notarization;
import org.tallystick.contracts.notary.Notary.NotarizationOf;
import org.tallystick.contracts.notary.Notary.Ownership;
import org.tallystick.contracts.notary.Notary.SignedRoot;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/**
 * The notary: the service relays roots for any visitor, and hands out the ledger's proofs. It sees no name, hash or salt of a
 * file, and stores nothing. Entries stay in the state for good and the town pays for them, so a day has a limit.
 */
public final class NotaryPart {
    /** The most roots that the service sends in a day. */
    static final int ROOTS_A_DAY = 2_000;

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    /** The authorities that the page trusts unless its reader names others. */
    public static final Option AUTHORITIES = new Option(
            "notary.authorities", "", "A PEM file with the root certificates of the time-stamping authorities");

    /** Asks for the content of {@link #AUTHORITIES}; empty without the setting. */
    public record NotaryAuthorities() implements Operation.Read<String> {}

    /** Records a root without a signer. Harmless to repeat. */
    public record RecordRoot(Hash root) implements Operation.Write<Notarization> {}

    /** Records a root with its owner's signature. Harmless to repeat. */
    public record RecordSignedRoot(Signed<Ownership> signed) implements Operation.Write<Notarization> {}

    /** Asks for the ledger's proof of an entry, as of the last block. */
    public record ProveRoot(Hash root, Optional<AccountId> signer) implements Operation.Read<Bytes> {}

    private final Organisation organisation;
    private final Kit kit;
    private final DailyAllowance allowance;

    private NotaryPart(Organisation organisation, int rootsADay) {
        this.organisation = organisation;
        this.kit = organisation.kit();
        this.allowance = new DailyAllowance(rootsADay);
    }

    /** Registers the operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        install(organisation, application, ROOTS_A_DAY);
    }

    static void install(Organisation organisation, Definition application, int rootsADay) {
        NotaryPart part = new NotaryPart(organisation, rootsADay);
        application.write(RecordRoot.class, Access.ANYONE, part::record);
        application.write(RecordSignedRoot.class, Access.ANYONE, part::recordSigned);
        application.read(ProveRoot.class, Access.ANYONE, (asked, request) -> part.prove(asked));
        String authorities = authorities(application.setup().values());
        application.read(NotaryAuthorities.class, Access.of(caller -> true), (asked, request) -> authorities);
        application.warnings(part::warnings);
    }

    private static String authorities(Values values) {
        if (values.text(AUTHORITIES.key()).isEmpty()) {
            return "";
        }
        try {
            // Every visitor gets this text, and a PEM file can have a private key too.
            String certificates = CERTIFICATE
                    .matcher(Files.readString(values.path(AUTHORITIES.key()), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.joining("\n"));
            WitnessTrust.NONE.withAuthorities(certificates); // throws without a certificate, or for a damaged one
            return certificates;
        } catch (IOException | IllegalArgumentException e) {
            throw values.wrong(AUTHORITIES.key(), "it must be a file with certificates in PEM: " + e.getMessage());
        }
    }

    private Notarization record(RecordRoot asked, WriteRequest request) {
        return entry(asked.root(), Optional.empty()).orElseGet(() -> send(new Notary.Notarize(asked.root()), request));
    }

    /** Checks first what the contract would revert, since a reverted call costs the town too. */
    private Notarization recordSigned(RecordSignedRoot asked, WriteRequest request) {
        require(kit.isSigned(asked.signed(), Notary.NotarizeSigned.class), "WrongSignature");
        Ownership ownership = asked.signed().statement();
        Optional<AccountId> signer = Optional.of(asked.signed().signer());
        Optional<Notarization> known = entry(ownership.root(), signer);
        if (known.isPresent()) {
            require(known.get().follows().equals(ownership.follows()), "RecordedOtherwise");
            return known.get();
        }
        ownership.follows().ifPresent(earlier -> require(entry(earlier, signer).isPresent(), "NoEarlierVersion"));
        return send(new Notary.NotarizeSigned(asked.signed()), request);
    }

    private Notarization send(Call<Notarization> call, WriteRequest request) {
        require(allowance.take(organisation.today(), request.origin()), "NotaryFullToday");
        return request.call(call);
    }

    private Bytes prove(ProveRoot asked) {
        require(entry(asked.root(), asked.signer()).isPresent(), "NotNotarized");
        return kit.ledger()
                .prove(NotaryProof.requestFor(new SignedRoot(asked.root(), asked.signer())))
                .join()
                .resultOrThrow()
                .toBytes();
    }

    private Optional<Notarization> entry(Hash root, Optional<AccountId> signer) {
        return kit.query(new NotarizationOf(new SignedRoot(root, signer)));
    }

    private List<String> warnings() {
        return allowance.isUsedUp(organisation.today())
                ? List.of(
                        "the notary has reached its limit for today, and turns visitors away; look for a flood at the proxy")
                : List.of();
    }
}
