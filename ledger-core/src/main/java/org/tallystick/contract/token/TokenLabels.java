package org.tallystick.contract.token;

/** Localised labels of the {@code token} contract, in addition to those on its records. */
final class TokenLabels {
    static final String ENGLISH = """
            assetOf = look up an asset
            balanceOf = balance of an account
            """;

    static final String DUTCH = """
            account = account
            amount = aantal
            asset = tegoed
            assetOf = een tegoed opzoeken
            assets = tegoeden
            balanceOf = saldo van een account
            balances = saldo’s
            from = van
            issue = uitgeven
            issued = uitgegeven
            issuer = uitgever
            memo = omschrijving
            supply = in omloop
            symbol = symbool
            to = aan
            transfer = overmaken
            transferred = overgemaakt
            """;

    private TokenLabels() {}
}
