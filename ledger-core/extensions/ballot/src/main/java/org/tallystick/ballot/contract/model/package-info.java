/** The values that the poll contract shares with its cryptography: questions and faults. */
package org.tallystick.ballot.contract.model;
