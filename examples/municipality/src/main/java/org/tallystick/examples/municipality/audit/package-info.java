/** What the auditor sees. */
package org.tallystick.examples.municipality.audit;
