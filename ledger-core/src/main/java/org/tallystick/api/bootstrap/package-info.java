/** Opens nodes and works on their stores. Start with {@link org.tallystick.api.bootstrap.LedgerBuilder}. */
package org.tallystick.api.bootstrap;
