/** The node service that anchors a ledger's history. */
package org.tallystick.anchor.service;
