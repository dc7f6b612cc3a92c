package org.tallystick.p2p;

import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A peer's channel offer, pending until it gets a response or is withdrawn.
 *
 * @param number of the channel
 * @param tag names the ledger to those who know its chain id
 * @param maskedProof the node's key and signature, which only they can read
 * @param protocolVersion of the ledger's messages
 */
record PendingOffer(int number, Hash tag, Bytes maskedProof, int protocolVersion) {}
