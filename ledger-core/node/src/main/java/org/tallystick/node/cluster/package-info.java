/** Several nodes on one machine, for tests, demonstrations and measurements: start with {@link LocalCluster}. */
package org.tallystick.node.cluster;
