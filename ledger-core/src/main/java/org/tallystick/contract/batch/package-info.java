/** The built-in {@code batch} contract: atomic batches and scheduled calls. */
package org.tallystick.contract.batch;
