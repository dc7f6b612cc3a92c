package org.tallystick.cli.internal.node;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.SafeText;
import org.tallystick.model.ValidatorSet;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.internal.MemberCard;

/**
 * Reports the privileges that the author of a genesis can grant without changing a member's card. A closed network of equal
 * members has none.
 */
final class GenesisPrivileges {
    private GenesisPrivileges() {}

    /** Returns one newline-terminated line per kind of privilege in the genesis. */
    static String of(Genesis genesis) {
        return powers(genesis.validators())
                + genesis.economy().map(GenesisPrivileges::supply).orElse("")
                + genesis.staking().map(staking -> operators(genesis, staking)).orElse("")
                + (genesis.openNetwork() ? "Open:       any node may connect, and read everything\n" : "")
                + (genesis.lists(Genesis.MEMBERS_CONTRACT) ? "" : "Open:       any account may make calls\n")
                + nodes(genesis)
                + accounts(genesis.accounts());
    }

    /** Returns a newline-terminated line describing an initial role of a template. */
    static String of(LedgerTemplate.Role role) {
        String scope = role.scope()
                .map(name -> name.isEmpty() ? "everywhere" : "in " + SafeText.quote(name))
                .orElse("in its own scope");
        return "Role:       " + SafeText.quote(role.role()) + " for "
                + role.member().map(SafeText::quote).orElse("each initial member") + ", " + scope
                + (role.upTo().isZero() ? "" : ", up to " + role.upTo()) + "\n";
    }

    private static String powers(ValidatorSet validators) {
        String powers = IntStream.range(0, validators.size())
                .mapToObj(index -> validators.get(index).name() + " " + validators.power(index))
                .collect(Collectors.joining(", "));
        return validators.hasPowers() ? "Powers:     " + powers + "\n" : "";
    }

    private static String supply(Economy economy) {
        long total = economy.balances().stream()
                .mapToLong(balance -> balance.amount().units())
                .sum();
        return "Supply:     " + total + " in " + economy.balances().size() + " accounts, besides any stake\n";
    }

    private static String operators(Genesis genesis, Economy.Staking staking) {
        String names = IntStream.range(0, genesis.validators().size())
                .filter(index -> !isRunByItsGovernor(genesis, staking, index))
                .mapToObj(index -> genesis.validators().get(index).name())
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : "Operators:  no governor of the same name has the stake of " + names + "\n";
    }

    private static boolean isRunByItsGovernor(Genesis genesis, Economy.Staking staking, int validator) {
        return genesis.governance()
                .flatMap(governance ->
                        governance.find(staking.initialStakes().get(validator).operator()))
                .map(Governor::name)
                .filter(genesis.validators().get(validator).name()::equals)
                .isPresent();
    }

    private static String nodes(Genesis genesis) {
        long further = genesis.nodes().stream()
                .filter(node -> genesis.validators().indexOf(node).isEmpty())
                .count();
        return further == 0 ? "" : "Nodes:      " + further + " besides those of the validators may read everything\n";
    }

    private static String accounts(List<Genesis.GenesisAccount> accounts) {
        if (accounts.isEmpty()) {
            return "";
        }
        long shared = accounts.stream().filter(MemberCard::isShared).count();
        return "Accounts:   " + accounts.size() + " from the start, " + shared
                + " of them with other keys or delegates\n";
    }
}
