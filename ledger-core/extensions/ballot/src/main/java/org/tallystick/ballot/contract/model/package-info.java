/** The values that the poll contract shares with its cryptography: questions and faults. */
@NullMarked
package org.tallystick.ballot.contract.model;

import org.jspecify.annotations.NullMarked;
