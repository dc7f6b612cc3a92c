/** The node service that anchors a ledger's history. */
@NullMarked
package org.tallystick.anchor.service;

import org.jspecify.annotations.NullMarked;
