package org.tallystick.contract.token;

/** Localised labels of the {@code token} contract, in addition to those on its records. */
final class TokenLabels {
    static final String ENGLISH = """
            allowanceOf = look up an allowance
            allowancesOf = allowances that an account has granted
            approve = grant or change an allowance
            assetOf = look up an asset
            balanceOf = balance of an account
            expected = expected rest of the current allowance
            generations = revocations of all allowances
            transferFrom = transfer within an allowance
            """;

    static final String DUTCH = """
            account = account
            after = na
            allowanceOf = een machtiging opzoeken
            allowances = machtigingen
            allowancesOf = machtigingen van een account
            allowancesRevoked = machtigingen ingetrokken
            amount = aantal
            approve = machtigen
            approved = gemachtigd
            asset = tegoed
            assetCreated = tegoed gemaakt
            assetOf = een tegoed opzoeken
            assets = tegoeden
            available = beschikbaar
            balanceOf = saldo van een account
            balances = saldo’s
            burn = vernietigen
            burned = vernietigd
            cap = plafond
            createAsset = tegoed maken
            current = huidig
            decimals = decimalen
            expected = verwacht restant van de huidige machtiging
            expiresAt = verloopt op
            from = van
            generation = generatie
            generations = intrekkingen van alle machtigingen
            issue = uitgeven
            issued = uitgegeven
            issuer = uitgever
            memo = omschrijving
            needed = nodig
            owner = eigenaar
            ownerRemovals = verwijderingen van de eigenaar
            revokeAllowances = alle machtigingen intrekken
            spender = gemachtigde
            spenderRemovals = verwijderingen van de gemachtigde
            supply = in omloop
            symbol = symbool
            to = aan
            transfer = overmaken
            transferFrom = afschrijven
            transferred = overgemaakt
            """;

    static final String ENGLISH_SINCE_VERSION_2 = """
            allowanceUses = use of the latest allowances
            """;

    static final String DUTCH_SINCE_VERSION_2 = """
            allowanceUses = gebruik van de laatste machtigingen
            grantedIn = verleend in
            used = gebruikt
            """;

    private TokenLabels() {}
}
