/** What the admission of a transaction costs. */
package org.tallystick.benchmarks.validation;
