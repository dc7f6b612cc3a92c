/** The built-in contract that says which organisations, nodes and accounts take part. */
package org.tallystick.contract.members;
