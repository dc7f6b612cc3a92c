package org.tallystick.node.internal;

import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.crypto.Identity;

/**
 * The part of a node's settings that it needs to join the validator set. Keys are opened only on first use.
 *
 * @param files resolves a file name in the node's directory
 * @param identity the node's keys
 * @param account returns the client of the operator's account
 */
public record JoiningNode(
        Function<String, Path> files, Supplier<Identity> identity, Function<Ledger, AccountClient> account) {}
