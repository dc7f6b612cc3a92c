/** The text forms of a log's entries. */
package org.tallystick.internal.common.contract.entries;
