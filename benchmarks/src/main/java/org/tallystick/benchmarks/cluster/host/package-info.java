/** File upload and process execution on remote hosts, through a shell. */
package org.tallystick.benchmarks.cluster.host;
