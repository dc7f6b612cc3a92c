/** Answers queries, and previews proposals and releases. */
package org.tallystick.internal.node.query;
