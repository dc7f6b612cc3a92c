/** Built-in permissioning contract for organisations, nodes and accounts. */
package org.tallystick.contract.members;
