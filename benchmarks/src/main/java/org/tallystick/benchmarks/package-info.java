/** Hot-path microbenchmarks, the lab that compares consensus engines, and load tests on multi-process clusters. */
package org.tallystick.benchmarks;
