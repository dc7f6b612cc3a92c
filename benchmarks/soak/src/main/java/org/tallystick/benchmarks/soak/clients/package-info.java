/** Records a history of embedded and remote clients under faults, for the checker in the subpackage. */
package org.tallystick.benchmarks.soak.clients;
