package org.tallystick.contract.attachments;

import org.tallystick.model.AccountId;

/** Key of a node's row for an activation sequence number or a day. */
record OfNode(AccountId node, long number) {}
