/** Earmarked budgets and usage allowances that a town grants to residents and reimburses shops for. */
package org.tallystick.contracts.entitlement;
