/** Jackson modules that read and write the ledger's values as the HTTP gateway does; see {@code ledger-core/docs/start/java-client.md}. */
@NullMarked
package org.tallystick.jackson;

import org.jspecify.annotations.NullMarked;
