/** The commands that set up and run a node: keys, genesis, status, store, forks and tenants. */
package org.tallystick.cli.internal.node;
