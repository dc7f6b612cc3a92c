/** What the ledgers of one host share, and each tenant's share of its memory. The scheduler is in {@code internal.common.runtime}. */
package org.tallystick.internal.node.tenant;
