/** Code of the introductory guides: an embedded node and a smart contract. */
package org.tallystick.examples.quickstart;
