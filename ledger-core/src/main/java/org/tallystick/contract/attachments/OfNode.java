package org.tallystick.contract.attachments;

import org.tallystick.model.AccountId;

/** The key of a node's row for a turn or a day. */
record OfNode(AccountId node, long number) {}
