package org.tallystick.examples.municipality.books;

import java.util.Map;
import org.tallystick.model.Bytes;

/**
 * An entry and its files, ready for delivery to the financial system.
 *
 * @param key the idempotency key: letters, digits and hyphens. Keys sort in the order of delivery
 * @param entry is written as JSON
 * @param files by their names, such as {@code invoice.xml}
 */
record OutgoingEntry(String key, Record entry, Map<String, Bytes> files) {}
