/** Phone operations for parents and adult beneficiaries. */
package org.tallystick.examples.municipality.beneficiary;
