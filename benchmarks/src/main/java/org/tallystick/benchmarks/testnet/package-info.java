/** Measures what users run: standalone nodes with the CLI's genesis and launcher, called through the remote client. */
package org.tallystick.benchmarks.testnet;
