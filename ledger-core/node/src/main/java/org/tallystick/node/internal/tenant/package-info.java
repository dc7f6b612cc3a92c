/** What a host of many ledgers keeps on disk about its tenants, and how it talks to its organisation's other hosts. */
package org.tallystick.node.internal.tenant;
