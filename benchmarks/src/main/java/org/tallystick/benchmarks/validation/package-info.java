/** Benchmarks of transaction admission. */
package org.tallystick.benchmarks.validation;
