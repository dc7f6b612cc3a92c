/** The built-in contract {@code batch}: several calls in one transaction, and calls that are due. */
package org.tallystick.contract.batch;
