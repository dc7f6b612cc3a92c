/** The built-in token contract: accounts issue assets and transfer amounts up to their balance. */
package org.tallystick.contract.token;
