/** Other machines, each reached by a command that starts a shell there: files travel to them, and programs run on them. */
package org.tallystick.benchmarks.cluster.host;
