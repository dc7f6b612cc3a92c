package org.tallystick.cli.internal.command;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.Asset;
import org.tallystick.internal.common.schema.Units;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The names of assets. {@code SYMBOL@ISSUER} identifies one, since its id is derived from those two. Any account can use any
 * symbol, so a symbol alone is accepted only if its issuer is known and no other asset is found to have it. An instance serves
 * one command.
 */
public final class AssetNames {
    private static final String SEPARATOR = "@";

    /** The most assets that are read from the projection, and listed in an error. */
    private static final int MAX_CANDIDATES = 10;

    private static final Duration PROJECTION_TIMEOUT = Duration.ofSeconds(30);

    private final Ledger ledger;
    private final AccountNames accounts;
    private final Map<Hash, Optional<Asset>> assets = new HashMap<>();

    AssetNames(Ledger ledger, AccountNames accounts) {
        this.ledger = ledger;
        this.accounts = accounts;
    }

    /** Reads an asset from the node's own state. */
    public Optional<Asset> find(Hash id) {
        return assets.computeIfAbsent(
                id,
                unknown -> ledger.state().schemas().containsKey(TokenContract.ID.name())
                        ? ledger.query(new TokenContract.AssetOf(id)).join()
                        : Optional.empty());
    }

    /** Treats an asset as existing, because an earlier call of the same transaction creates it. */
    void assume(Asset asset) {
        assets.put(TokenContract.assetId(asset.issuer(), asset.symbol()), Optional.of(asset));
    }

    /** Returns an asset's unit for labels; empty if it does not exist. */
    Optional<String> unitOf(Hash id) {
        return find(id).map(asset -> Units.ofToken(asset.symbol(), asset.decimals()));
    }

    /** Returns {@code SYMBOL@ISSUER}, or the id of an asset that does not exist. */
    String show(Hash id) {
        return find(id).map(asset -> asset.symbol() + SEPARATOR + accounts.show(asset.issuer()))
                .orElseGet(id::toHex);
    }

    /**
     * Returns the asset that an id, {@code SYMBOL@ISSUER} or a symbol names.
     *
     * @param sender the account on whose behalf the command acts; its own assets count as known
     * @throws IllegalArgumentException if the name is unknown or ambiguous
     */
    Hash parse(String text, Optional<AccountId> sender) {
        if (Ids.isWhole(text)) {
            return Ids.parse(text);
        }
        String[] symbolAndIssuer = text.split(SEPARATOR, 2);
        String symbol = requireSymbol(symbolAndIssuer[0]);
        if (symbolAndIssuer.length == 1) {
            return onlyAssetWith(symbol, sender);
        }
        Hash id = TokenContract.assetId(accounts.parse(symbolAndIssuer[1]), symbol);
        if (find(id).isEmpty()) {
            throw new IllegalArgumentException(symbolAndIssuer[1] + " has issued no asset " + symbol);
        }
        return id;
    }

    private static String requireSymbol(String text) {
        try {
            TokenContract.assetId(FeesContract.ACCOUNT, text);
            return text;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "expected an id of 64 hexadecimal digits, or an upper-case symbol as in EUR or EUR@ISSUER", e);
        }
    }

    private Hash onlyAssetWith(String symbol, Optional<AccountId> sender) {
        Set<Hash> known = knownIssuers(sender)
                .map(issuer -> TokenContract.assetId(issuer, symbol))
                .filter(id -> find(id).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
        // Another party's asset could imitate one of an unnamed issuer, which only a complete search finds.
        boolean isOwn = known.size() == 1
                && ownIssuers(sender).anyMatch(issuer -> known.contains(TokenContract.assetId(issuer, symbol)));
        boolean isCurrent = known.size() == 1 && !isOwn && ProjectedRows.awaitHead(ledger, PROJECTION_TIMEOUT);
        Optional<List<Hash>> projected = projectedAssetsWith(symbol);
        List<Hash> all = Stream.concat(known.stream(), projected.orElse(List.of()).stream())
                .distinct()
                .toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException("no account that this node knows by name has issued " + symbol
                    + "; give the asset's id, or " + symbol + SEPARATOR + "ISSUER");
        } else if (known.isEmpty() || all.size() > 1) {
            String problem = known.isEmpty() ? " has no issuer that this node knows by name" : " is ambiguous";
            throw Exit.USAGE.because(
                    "the symbol " + symbol + problem + "; any account can use it. Give the name or id of the asset:",
                    all.stream()
                            .limit(MAX_CANDIDATES)
                            .map(id -> id + "  " + show(id))
                            .toList());
        } else if (!isOwn && !(isCurrent && projected.isPresent())) {
            throw new IllegalArgumentException(
                    "without an up-to-date projection, this node cannot tell whether other assets have the symbol "
                            + symbol + "; give the issuer too, as in " + show(all.get(0)));
        }
        return all.get(0);
    }

    /** Other contracts are left out, since one may create assets for any caller. */
    private Stream<AccountId> knownIssuers(Optional<AccountId> sender) {
        return Stream.concat(accounts.parties(), ownIssuers(sender));
    }

    private Stream<AccountId> ownIssuers(Optional<AccountId> sender) {
        return Stream.of(
                        sender.stream(),
                        ledger.governance().ownGovernor().stream(),
                        Stream.of(GovernanceContract.ACCOUNT, FeesContract.ACCOUNT))
                .flatMap(issuers -> issuers);
    }

    /** Only the projection can search by symbol. What it finds can make a symbol ambiguous, but never selects an asset. */
    private Optional<List<Hash>> projectedAssetsWith(String symbol) {
        try {
            return Optional.of(
                    ProjectedRows.where(ledger, TokenContract.ID, "assets", "value.symbol", symbol, MAX_CANDIDATES)
                            .entries()
                            .stream()
                            .map(entry -> (Hash) entry.key())
                            .toList());
        } catch (LedgerBusyException e) {
            return Optional.empty();
        }
    }
}
