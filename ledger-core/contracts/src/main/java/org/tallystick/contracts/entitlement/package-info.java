/** Budgets and numbers of uses that a town grants to people for a purpose, and that shops are paid for. */
package org.tallystick.contracts.entitlement;
