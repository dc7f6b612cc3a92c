/** Jackson modules that read and write the ledger's values as the HTTP gateway does; see {@code ledger-core/docs/start/jackson.md}. */
package org.tallystick.jackson;
