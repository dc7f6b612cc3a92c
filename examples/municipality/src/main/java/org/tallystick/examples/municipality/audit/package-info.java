/** Audit rules, reports and operations for the auditor's node. */
package org.tallystick.examples.municipality.audit;
